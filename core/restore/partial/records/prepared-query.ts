import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import {
  fetchRecord,
  fetchRecordList,
  generateUnusedId,
  getModifyIndex,
  sendRecordRequest,
} from "./consul-requests.ts";
import { fetchMatchingRecord } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pickSetFields } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const names = ["Name", "Session", "Token", "Template", "Service", "DNS"];
const toBody = (fields: PlainFields): PlainFields => pickSetFields(fields, names);

/** Prepared queries, identified by ID. A recreated query with the same name replaces the old one. */
export const preparedQuery: KindEndpoint = {
  kind: "prepared-query",
  toBody,
  formatLabel: (body) => `Prepared query ${getPlainText(body, "Name") || "without a name"}`,
  listWriteRights: (body) => [{ Resource: "query", Segment: getPlainText(body, "Name"), Access: "write" }],
  find: async (reading, body, ref) => {
    const query = await fetchMatchingRecord(reading, "/v1/query", { kind: "prepared-query", body, ref });
    if (query === undefined) {
      await assertTokenCanReadQuery(reading, [ref, getPlainText(body, "Name")]);
      return null;
    }
    // Writing back the redacted text when undoing would destroy the query's token.
    if (getPlainText(query, "Token") === "<hidden>") {
      const userMessage = "Only a management token can read the token of a prepared query.";
      throw new AppError("consul_denied", userMessage);
    }
    return {
      body: toBody(query),
      index: getModifyIndex(query),
      ref: getPlainText(query, "ID"),
      unknown: pickUnknownFields(query, names),
    };
  },
  testWrite: async (reading, body) => {
    const session = getPlainText(body, "Session");
    const isGone =
      session !== "" &&
      (await fetchRecordList(reading, `/v1/session/info/${encodeURIComponent(session)}`)).length === 0;
    if (isGone)
      return {
        status: 400,
        text: "its session no longer exists, and Consul deletes a query together with its session",
      };
    return sendRecordRequest(reading, "PUT", `/v1/query/${generateUnusedId()}`, body);
  },
  put: (reading, body, live) =>
    live === null
      ? sendRecordRequest(reading, "POST", "/v1/query", body)
      : sendRecordRequest(reading, "PUT", `/v1/query/${encodeURIComponent(live.ref)}`, {
          ...live.unknown,
          ...body,
        }),
  remove: (reading, live) =>
    sendRecordRequest(reading, "DELETE", `/v1/query/${encodeURIComponent(live.ref)}`),
  newIdText: "Update clients that run the query by its old ID, or use its name.",
};

/**
 * Consul's list leaves out queries that the token can't read. A request by ID or name returns an error instead.
 * @throws AppError `consul_denied`
 */
async function assertTokenCanReadQuery(
  reading: PlanConnection,
  idsOrNames: readonly string[],
): Promise<void> {
  for (const idOrName of idsOrNames.filter((text) => text !== ""))
    await fetchRecord(reading, `/v1/query/${encodeURIComponent(idOrName)}/explain`).catch(
      (error: unknown) => {
        if (!hasConsulErrorText("queryNotFound", error)) throw error;
      },
    );
}
