import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** JSON as Java's own values: Map, List, String, Long, Boolean and null. */
final class Json {
    private final String text;
    private int at = 0;

    private Json(String text) {
        this.text = text;
    }

    static Object read(String line) {
        return new Json(line).value();
    }

    static String write(Object value) {
        var out = new StringBuilder();
        write(value, out);
        return out.toString();
    }

    /** The fields of an object, or the static fields of its class if the object is null, for the debugger. */
    static Map<String, Object> fields(Class<?> type, Object object, int depth) {
        var out = new LinkedHashMap<String, Object>();
        for (var field : type.getDeclaredFields()) {
            boolean isStatic = Modifier.isStatic(field.getModifiers());
            if (field.isSynthetic() || isStatic != (object == null) || !field.trySetAccessible()) continue;
            try {
                out.put(field.getName(), plain(field.get(object), depth + 1));
            } catch (IllegalAccessException e) {
                out.put(field.getName(), "?");
            }
        }
        return out;
    }

    private static Object plain(Object value, int depth) {
        if (value == null || value instanceof String || value instanceof Number || value instanceof Boolean) return value;
        if (depth > 6) return "..."; // objects may refer to each other
        if (value instanceof Map<?, ?> map) {
            var out = new LinkedHashMap<String, Object>();
            map.forEach((key, one) -> out.put(String.valueOf(key), plain(one, depth + 1)));
            return out;
        }
        var items = new ArrayList<Object>();
        if (value instanceof Iterable<?> all) {
            for (Object one : all) items.add(plain(one, depth + 1));
        } else if (value.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(value); i++) items.add(plain(Array.get(value, i), depth + 1));
        } else {
            boolean isOwn = !value.getClass().getModule().isNamed() && !(value instanceof Enum);
            return isOwn ? fields(value.getClass(), value, depth) : value.toString();
        }
        return items;
    }

    private static void write(Object value, StringBuilder out) {
        if (value instanceof Map<?, ?> fields) {
            String between = "{";
            for (var field : fields.entrySet()) {
                out.append(between);
                write(field.getKey(), out);
                out.append(": ");
                write(field.getValue(), out);
                between = ", ";
            }
            out.append(fields.isEmpty() ? "{}" : "}");
        } else if (value instanceof Iterable<?> all) {
            out.append('[');
            String between = "";
            for (Object one : all) {
                out.append(between);
                write(one, out);
                between = ", ";
            }
            out.append(']');
        } else if (value instanceof String words) {
            out.append('"');
            for (char c : words.toCharArray()) {
                if (c == '"' || c == '\\') out.append('\\').append(c);
                else if (c < ' ' || c > '~') out.append(String.format("\\u%04x", (int) c));
                else out.append(c);
            }
            out.append('"');
        } else {
            out.append(value);
        }
    }

    private char next() {
        while (Character.isWhitespace(text.charAt(at))) at++;
        return text.charAt(at);
    }

    private boolean skips(String word) {
        next();
        boolean is = text.startsWith(word, at);
        if (is) at += word.length();
        return is;
    }

    private Object value() {
        if (skips("null")) return null;
        if (skips("true")) return true;
        if (skips("false")) return false;
        return switch (next()) {
            case '{' -> object();
            case '[' -> list();
            case '"' -> string();
            default -> number();
        };
    }

    private Map<String, Object> object() {
        var out = new LinkedHashMap<String, Object>();
        for (at++; !skips("}"); skips(",")) {
            next();
            String key = string();
            skips(":");
            out.put(key, value());
        }
        return out;
    }

    private List<Object> list() {
        var out = new ArrayList<Object>();
        for (at++; !skips("]"); skips(",")) out.add(value());
        return out;
    }

    private Long number() {
        int from = at;
        while (at < text.length() && "-0123456789".indexOf(text.charAt(at)) >= 0) at++;
        return Long.valueOf(text.substring(from, at));
    }

    private String string() {
        var out = new StringBuilder();
        for (at++; text.charAt(at) != '"'; at++) {
            char c = text.charAt(at);
            if (c == '\\') {
                c = text.charAt(++at);
                int which = "bfnrt".indexOf(c);
                if (c == 'u') {
                    c = (char) Integer.parseInt(text.substring(at + 1, at + 5), 16);
                    at += 4;
                } else if (which >= 0) {
                    c = "\b\f\n\r\t".charAt(which);
                }
            }
            out.append(c);
        }
        at++;
        return out.toString();
    }
}
