import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import { isHidden, type Reading } from "../keys/read-keys.ts";
import { getList, getOne, indexOf, send, unusedId } from "./ask.ts";
import { type KindEndpoint, listIn, markOf, type PlainFields, pick, textIn } from "./kind.ts";

const endpointFields = [
  "SourceNS",
  "SourceName",
  "DestinationNS",
  "DestinationName",
  "SourceType",
  "SourcePeer",
];
const toBody = (fields: PlainFields): PlainFields => ({
  ...pick(fields, [
    ...endpointFields,
    "Description",
    "Action",
    "Permissions",
    "Meta",
    "DefaultAddr",
    "DefaultPort",
  ]),
});
const toEndpoints = (fields: PlainFields): string =>
  endpointFields.map((name) => textIn(fields, name) || (name.endsWith("NS") ? "default" : "")).join("\n");

/** @param body an intention, or a config entry with one source. */
export function effectWords(body: PlainFields): string {
  const action = textIn(listIn(body, "Sources")[0] ?? body, "Action");
  if (action === "") return "Its L7 permissions decide about each request.";
  return `${action === "allow" ? "Allows" : "Denies"} the connection.`;
}

/**
 * Intentions, identified by source and destination. Since 1.9, they are config entries of the kind service-intentions.
 * An intention from an older snapshot is written in the datacenter's own format.
 */
export const intention: KindEndpoint = {
  kind: "intention",
  toBody,
  label: (body) => `Intention ${textIn(body, "SourceName")} to ${textIn(body, "DestinationName")}`,
  rights: (body) => [{ Resource: "intention", Segment: textIn(body, "DestinationName"), Access: "write" }],
  find: async (reading, body) => {
    const isSame = (candidate: PlainFields) => toEndpoints(candidate) === toEndpoints(body);
    const [match] = await getList(reading, "/v1/connect/intentions", isSame);
    if (match === undefined) {
      await assertNotHidden(reading, body);
      return null;
    }
    // From 1.9 on the index is that of all intentions with this destination.
    const common = { body: toBody(match), index: indexOf(match), mark: markOf(toBody(match)) };
    return { ...common, ref: textIn(match, "ID") || exactPath(body) };
  },
  tryOut: (reading, body) => send(reading, "PUT", `/v1/connect/intentions/${unusedId()}`, body),
  put: async (reading, body, live) => {
    if (live === null) {
      const response = await send(reading, "POST", "/v1/connect/intentions", body);
      // An intention with an ID can't be added to a config entry with intentions from the new API.
      const mayHaveNoId =
        response.status !== 200 && hasConsulErrorText("legacyIntentionRefused", response.text);
      return mayHaveNoId ? send(reading, "PUT", exactPath(body), body) : response;
    }
    const isExact = live.ref.startsWith("/");
    const path = isExact ? live.ref : `/v1/connect/intentions/${encodeURIComponent(live.ref)}`;
    return send(reading, "PUT", path, body);
  },
  remove: (reading, live) =>
    send(
      reading,
      "DELETE",
      live.ref.startsWith("/") ? live.ref : `/v1/connect/intentions/${encodeURIComponent(live.ref)}`,
    ),
  newIdText: "Update clients that use the old ID.",
};

/**
 * Consul's list leaves out intentions that the token can't read. It can read an intention if it can read either end,
 * which a request for all intentions of that end shows.
 * @throws AppError `consul_denied`
 */
async function assertNotHidden(reading: Reading, body: PlainFields): Promise<void> {
  const ask = (by: string, name: string) =>
    getOne(reading, `/v1/connect/intentions/match?by=${by}&name=${encodeURIComponent(name)}`);
  try {
    await ask("destination", textIn(body, "DestinationName"));
  } catch (error) {
    if (!isHidden(error)) throw error;
    await ask("source", textIn(body, "SourceName"));
  }
}

function exactPath(body: PlainFields): string {
  const name = (which: "Source" | "Destination") => {
    const namespace = textIn(body, `${which}NS`);
    const service = textIn(body, `${which}Name`);
    return encodeURIComponent(
      namespace === "" || namespace === "default" ? service : `${namespace}/${service}`,
    );
  };
  return `/v1/connect/intentions/exact?source=${name("Source")}&destination=${name("Destination")}`;
}
