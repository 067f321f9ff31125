import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import { isPermissionDenied, type PlanConnection } from "../keys/read-keys.ts";
import {
  fetchRecord,
  fetchRecordList,
  generateUnusedId,
  getModifyIndex,
  sendRecordRequest,
} from "./consul-requests.ts";
import {
  getPlainList,
  getPlainText,
  hashRecordAsVersion,
  type KindEndpoint,
  type LiveRecord,
  type PlainFields,
  pickSetFields,
} from "./kind.ts";

const endpointFields = [
  "SourceNS",
  "SourceName",
  "DestinationNS",
  "DestinationName",
  "SourceType",
  "SourcePeer",
];
const toBody = (fields: PlainFields): PlainFields =>
  pickSetFields(fields, [
    ...endpointFields,
    "Description",
    "Action",
    "Permissions",
    "Meta",
    "DefaultAddr",
    "DefaultPort",
  ]);
const toSourceAndDestinationKey = (fields: PlainFields): string =>
  endpointFields
    .map((name) => getPlainText(fields, name) || (name.endsWith("NS") ? "default" : ""))
    .join("\n");

/** An intention without an ID has its path as `ref`. */
const buildLivePath = ({ ref }: LiveRecord): string =>
  ref.startsWith("/") ? ref : `/v1/connect/intentions/${encodeURIComponent(ref)}`;

/** @param body an intention, or a config entry with one source. */
export function describeIntentionEffect(body: PlainFields): string {
  const action = getPlainText(getPlainList(body, "Sources")[0] ?? body, "Action");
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
  formatLabel: (body) =>
    `Intention ${getPlainText(body, "SourceName")} to ${getPlainText(body, "DestinationName")}`,
  listWriteRights: (body) => [
    { Resource: "intention", Segment: getPlainText(body, "DestinationName"), Access: "write" },
  ],
  find: async (reading, body) => {
    const isSame = (candidate: PlainFields) =>
      toSourceAndDestinationKey(candidate) === toSourceAndDestinationKey(body);
    const [match] = await fetchRecordList(reading, "/v1/connect/intentions", isSame);
    if (match === undefined) {
      await assertTokenCanReadIntention(reading, body);
      return null;
    }
    // From 1.9 on the index is that of all intentions with this destination.
    return {
      body: toBody(match),
      index: getModifyIndex(match),
      mark: hashRecordAsVersion(toBody(match)),
      ref: getPlainText(match, "ID") || buildExactIntentionPath(body),
    };
  },
  testWrite: (reading, body) =>
    sendRecordRequest(reading, "PUT", `/v1/connect/intentions/${generateUnusedId()}`, body),
  put: async (reading, body, live) => {
    if (live === null) {
      const response = await sendRecordRequest(reading, "POST", "/v1/connect/intentions", body);
      // An intention with an ID can't be added to a config entry with intentions from the new API.
      const mayHaveNoId =
        response.status !== 200 && hasConsulErrorText("legacyIntentionRefused", response.text);
      return mayHaveNoId ? sendRecordRequest(reading, "PUT", buildExactIntentionPath(body), body) : response;
    }
    return sendRecordRequest(reading, "PUT", buildLivePath(live), body);
  },
  remove: (reading, live) => sendRecordRequest(reading, "DELETE", buildLivePath(live)),
  newIdText: "Update clients that use the old ID.",
};

/**
 * Consul's list leaves out intentions that the token can't read. It can read an intention if it can read either end,
 * which a request for all intentions of that end shows.
 * @throws AppError `consul_denied`
 */
async function assertTokenCanReadIntention(reading: PlanConnection, body: PlainFields): Promise<void> {
  const fetchMatches = (by: string, name: string) =>
    fetchRecord(reading, `/v1/connect/intentions/match?by=${by}&name=${encodeURIComponent(name)}`);
  try {
    await fetchMatches("destination", getPlainText(body, "DestinationName"));
  } catch (error) {
    if (!isPermissionDenied(error)) throw error;
    await fetchMatches("source", getPlainText(body, "SourceName"));
  }
}

function buildExactIntentionPath(body: PlainFields): string {
  const encodeServiceName = (side: "Source" | "Destination") => {
    const namespace = getPlainText(body, `${side}NS`);
    const service = getPlainText(body, `${side}Name`);
    return encodeURIComponent(
      namespace === "" || namespace === "default" ? service : `${namespace}/${service}`,
    );
  };
  return `/v1/connect/intentions/exact?source=${encodeServiceName("Source")}&destination=${encodeServiceName("Destination")}`;
}
