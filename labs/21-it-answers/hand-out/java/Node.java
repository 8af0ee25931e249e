import java.util.*;

/** The smallest member that elects a leader. It votes for everybody and keeps nothing: there your work begins. */
class Node {
    static List<Object> others; // the debugger shows every static field
    static String role; static long term, votes;

    public static void main(String[] args) {
        boolean traced = false;
        for (var in = new Scanner(System.in, "UTF-8"); in.hasNextLine(); ) {
            var event = (Map<?, ?>) Json.read(in.nextLine());
            var heard = event.get("body") instanceof Map<?, ?> body ? body : Map.of();
            var what = heard.isEmpty() ? event.get("on") : heard.get("type");
            var effects = new ArrayList<Object>();
            Object wait = List.of(150, 300); // Orrery draws a number between the two
            if (what.equals("start")) { // after a crash, too: nothing of before may be left
                others = new ArrayList<>((List<?>) event.get("members"));
                others.remove(event.get("me"));
                role = "follower"; term = 0; votes = 0; traced = event.containsKey("trace");
            } else if (what.equals("timer") && role.equals("leader")) {
                effects.add(Map.of("send", Map.of("type", "I lead", "term", term), "to", others));
                wait = 50;
            } else if (what.equals("timer")) {
                role = "candidate"; term++; votes = 1;
                effects.add(Map.of("send", Map.of("type", "vote?", "term", term), "to", others));
            } else if (what.equals("vote?")) {
                term = Math.max(term, (long) heard.get("term"));
                effects.add(Map.of("send", Map.of("type", "vote"), "to", event.get("sender")));
            } else if (what.equals("I lead")) {
                role = "follower"; term = (long) heard.get("term");
            } else { // a client, or a vote: is it enough?
                boolean wins = what.equals("vote") && role.equals("candidate") && ++votes > (others.size() + 1) / 2;
                wait = wins ? 0 : null;
                if (wins) role = "leader";
            }
            if (wait != null) effects.add(Map.of("set", "wake", "ms", wait));
            effects.add(Map.of("show", Map.of("role", role, "term", term)));
            if (traced) effects.add(Map.of("trace", Map.of("state", Json.fields(Node.class, null, 0))));
            System.out.println(Json.write(effects));
        }
    }
}
