// Every value is unique and names its record, as in `<shop/k3=17>`. So a search for text finds what an archive or an
// answer of Consul contains, without any of Snapkeep's code.

/** The values of keys, ACL tokens and config entries, by their names. */
export type Records = ReadonlyMap<string, string>;

const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${prefix}${at}`);

const folderSizes = {
  "shop/": 30,
  "config/prod/billing/": 16,
  "config/prod/web/": 14,
  "config/prod/search/": 14,
  "auth/": 14,
};
export const folders = Object.keys(folderSizes);
export const firstKeys = Object.entries(folderSizes).flatMap(([folder, size]) =>
  numbered(`${folder}k`, size),
);
export const tokens = numbered("token-", 5);
/** The only token with its permissions, which come from the policy. */
export const application = {
  token: "token-4",
  policy: "policy-0",
  secret: "00000004-bbbb-4000-8000-000000000000",
};
/** A cleaner deletes this folder during each full restore. Its keys aren't records of the story. */
export const jobFolder = "jobs/1/";
export const configEntries = numbered("entry-", 3);

/** A node that no event deletes. Only the snapshots of servers that started empty lack it. */
export const landmark = "landmark";

export const typeOf = (name: string): "token" | "policy" | "config entry" | "key" => {
  if (name === application.policy) return "policy";
  return tokens.includes(name) ? "token" : configEntries.includes(name) ? "config entry" : "key";
};
export const accessorOf = (token: string): string =>
  `0000000${tokens.indexOf(token)}-aaaa-4000-8000-000000000000`;

export const toValue = (name: string, version: number | "default"): string => `<${name}=${version}>`;
export const recordsIn = (text: string): Records =>
  new Map([...text.matchAll(/<([\w/-]+)=\w+>/g)].map(([value, name = ""]) => [name, value]));

/** The record that a row of a page is about. */
export const nameIn = ({ label }: { label: string }): string =>
  /(token|policy|entry)-\d/.exec(label)?.[0] ?? label;
