/** The singular and the plural of the record types that can be lost or restored. */
export const recordNouns = {
  kv: ["key", "keys"],
  "acl-policy": ["ACL policy", "ACL policies"],
  "acl-role": ["ACL role", "ACL roles"],
  "config-entry": ["config entry", "config entries"],
  intention: ["intention", "intentions"],
  "prepared-query": ["prepared query", "prepared queries"],
  "acl-token": ["ACL token", "ACL tokens"],
  "acl-auth-method": ["auth method", "auth methods"],
  "acl-binding-rule": ["binding rule", "binding rules"],
  node: ["node", "nodes"],
  service: ["service instance", "service instances"],
} as const;
