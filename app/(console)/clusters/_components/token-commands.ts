/** The commands of docs/consul-token.md, but they print the token instead of writing it to a file. */
export const tokenCommands = `consul acl policy create -name snapkeep -rules - <<'RULES'
acl      = "write"
operator = "write"
agent_prefix   "" { policy = "read" }
node_prefix    "" { policy = "write" }
session_prefix "" { policy = "write" }
key_prefix     "" { policy = "write" }
query_prefix   "" { policy = "write" }
service_prefix "" { policy = "write", intentions = "write" }
RULES
consul acl token create -description snapkeep -policy-name snapkeep`;
