// Reads all records of a Consul through its API, without any code of Snapkeep. A record is known by a tag in its name or
// description, such as `policy-1`, so it stays the same one with a new ID or a longer name.
import { type ConsulTarget, callConsul } from "../consul-http.ts";
import { readTree } from "../fixtures/partial-restore-fixture.ts";

export type Fields = { [name: string]: unknown };
/** The contents of each record by its name. A source, a service or a link follows the name of its record after a `|`. */
export type RecordState = Record<string, unknown>;

/** The lists of records that have a tag. */
export const taggedLists = {
  policy: "/v1/acl/policies",
  role: "/v1/acl/roles",
  token: "/v1/acl/tokens",
  method: "/v1/acl/auth-methods",
  rule: "/v1/acl/binding-rules",
  query: "/v1/query",
};
const entryKinds = [
  "proxy-defaults",
  "service-defaults",
  "service-splitter",
  "terminating-gateway",
  "ingress-gateway",
];
const assigned = [
  "ID",
  "Hash",
  "CreateIndex",
  "ModifyIndex",
  "RaftIndex",
  "CreateTime",
  "CreatedAt",
  "UpdatedAt",
];

export const tagsIn = (text: string): string[] =>
  text.match(/\b(?:policy|role|token|method|rule|query)-[a-z0-9]+/g) ?? [];
export const tagOf = ({ Name, BindName, Description }: Fields): string | undefined =>
  tagsIn(`${Name} ${BindName} ${Description}`)[0];
export const listOf = (value: unknown): Fields[] => (Array.isArray(value) ? value : []);
export const readList = async (target: ConsulTarget, path: string): Promise<Fields[]> =>
  listOf(await callConsul(target, "GET", path));

const contentsOf = (fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !assigned.includes(name)));

/** @returns the state, and the ID of each record that has one. */
export async function readRecordState(target: ConsulTarget) {
  const state: RecordState = {};
  const ids = new Map<string, string>();
  for (const [key, { value, flags }] of await readTree(target)) state[key] = `${value} ${flags}`;
  for (const [type, path] of Object.entries(taggedLists))
    for (const listed of await readList(target, path)) {
      const id = String(listed.ID ?? listed.AccessorID ?? listed.Name);
      const tag = tagOf(listed) ?? `${type} ${id}`;
      if (tag in state) throw new Error(`${tag} exists twice.`);
      // These lists lack the rules, the secret and the settings.
      const single = { policy: "policy", token: "token", method: "auth-method" }[type];
      const { Policies, Roles, ...fields } =
        single === undefined ? listed : await callConsul<Fields>(target, "GET", `/v1/acl/${single}/${id}`);
      ids.set(tag, id);
      state[tag] = contentsOf(fields);
      for (const link of [...listOf(Policies), ...listOf(Roles)])
        state[`${tag}|${tagOf(link) ?? link.Name}`] = true;
    }
  for (const intention of await readList(target, "/v1/connect/intentions")) {
    const name = `service-intentions/${intention.DestinationName}|${intention.SourceName}`;
    ids.set(name, String(intention.ID));
    state[name] = { ...contentsOf(intention), hasId: Boolean(intention.ID) };
  }
  for (const kind of entryKinds)
    for (const entry of await readList(target, `/v1/config/${kind}`)) Object.assign(state, entryState(entry));
  return { state, ids };
}

function entryState({ Services, Listeners, ...entry }: Fields): RecordState {
  const name = `${entry.Kind}/${entry.Name}`;
  const state: RecordState = { [name]: contentsOf(entry) };
  for (const { Services: services, ...listener } of [{ Services }, ...listOf(Listeners)])
    for (const service of listOf(services)) state[`${name}|${service.Name}`] = { ...service, listener };
  return state;
}
