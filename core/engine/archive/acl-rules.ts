export const globalManagementId = "00000000-0000-0000-0000-000000000001";

/** Whether a policy has acl = "write", in HCL or JSON. A token with it can give itself every permission. */
export function hasAclWriteRule(rules: string): boolean {
  return /(^|[\s{;,])"?acl"?\s*[=:]\s*"write"/.test(rules.replace(/(^|\s)(#|\/\/).*$/gm, ""));
}
