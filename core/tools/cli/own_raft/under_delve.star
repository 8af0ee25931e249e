# Runs inside Delve: probes the program's lines or stops it (debuggers.h). `plan` is defined before this text.

# A stop costs Delve milliseconds, so a program with this many functions is probed only at their entries.
MANY_FUNCTIONS = 8

def go_on():
    """Returns the thread at the next breakpoint, or None if the program has ended."""
    state = raw_command("continue").State
    if state.Exited or not state.CurrentThread.Breakpoint or state.CurrentThread.Breakpoint.ID < 0:
        return None
    return state.CurrentThread

def break_at_replies():
    ends_reply = "f == os.Stdout && len(b) > 0 && b[len(b)-1] == 10"
    return create_breakpoint({"FunctionName": "os.(*File).Write", "Line": -1, "Cond": ends_reply}).Breakpoint.ID

def own_places():
    names = [name for name in functions("^main\\.").Funcs if not name.startswith("main.init")]
    entries = [find_location({"GoroutineID": -1}, name).Locations[0] for name in names]
    entries = [one for one in entries if one.File.endswith(".go")]
    if len(entries) >= MANY_FUNCTIONS:
        return [one.PC for one in entries]
    places = {}
    for entry in entries:
        for one in disassemble({"GoroutineID": -1}, entry.PC, 0, 0).Disassemble:
            if one.Loc.File == entry.File and one.Loc.Line >= entry.Line:
                places.setdefault((one.Loc.File, one.Loc.Line), one.Loc.PC)
    return places.values()

def probe():
    replies, places, event, probes, rows = break_at_replies(), own_places(), 0, [], ""
    for _ in range(1000000):
        thread = go_on()
        if not thread:
            break
        if thread.Breakpoint.ID != replies:
            rows += "%d\t%s\t%d\t%s\n" % (event, thread.File, thread.Line, thread.Function.Name_)
            continue
        event += 1
        write_file(plan["folder"] + "lines", rows)
        is_probed = event == 1 or event >= plan["event"]
        if is_probed and not probes:
            probes = [create_breakpoint({"Addr": place}).Breakpoint.ID for place in places]
        if not is_probed:
            for one in probes:
                clear_breakpoint(one)
            probes = []
    write_file(plan["folder"] + "lines", rows)

def main():
    if not plan["file"]:
        probe()
        return
    replies = break_at_replies()
    for _ in range(plan["event"]):
        go_on()
    clear_breakpoint(replies)
    create_breakpoint({"File": plan["file"], "Line": plan["line"]})
    dlv_command("continue")
