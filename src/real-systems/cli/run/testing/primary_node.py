"""A lin-kv node for tests: `python3 primary_node.py [bug]`. n0 is the primary, and the others forward requests to it.

- `stale-reads`: the other nodes answer reads from their own copies, which they update asynchronously.
- `hidden-keys`: every read reports a missing key.
- `unavailable`: every request gets an error.
"""
import json
import sys

bug = sys.argv[1] if len(sys.argv) > 1 else None
data = {}


def send(src, dest, body):
    print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)


def execute(body):
    key = body["key"]
    assert isinstance(key, int)
    if bug == "unavailable":
        return {"type": "error", "code": 11}
    if body["type"] != "write" and key not in data or body["type"] == "read" and bug == "hidden-keys":
        return {"type": "error", "code": 20}
    if body["type"] == "read":
        return {"type": "read_ok", "value": data[key]}
    if body["type"] == "cas" and data[key] != body["from"]:
        return {"type": "error", "code": 22}
    data[key] = body["to" if body["type"] == "cas" else "value"]
    for backup in node_ids[1:]:
        send("n0", backup, {"type": "copy", "key": key, "value": data[key]})
    return {"type": body["type"] + "_ok"}


for line in sys.stdin:
    message = json.loads(line)
    src, me, body = message["src"], message["dest"], message["body"]
    if body["type"] == "init":
        node_ids = body["node_ids"]
        print("faultline:", json.dumps({"role": "leader" if me == "n0" else "follower", "term": 1}), file=sys.stderr, flush=True)
        send(me, src, {"type": "init_ok", "in_reply_to": body["msg_id"]})
    elif body["type"] == "copy":
        data[body["key"]] = body["value"]
    elif me == "n0" or bug == "stale-reads" and body["type"] == "read":
        send(me, src, {**execute(body), "in_reply_to": body["msg_id"]})
    else:
        # The client stays the `src`, so that the primary answers it directly.
        send(src, "n0", body)
