import { hasConsulErrorText } from "#core/engine/consul/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { Reading } from "../keys/read-keys.ts";
import { generateUnusedId, getList, getModifyIndex, getOne, send } from "./ask.ts";
import { findSame } from "./find-same.ts";
import { getPlainText, type KindEndpoint, type PlainFields, pick } from "./kind.ts";
import { pickUnknownFields } from "./unknown-fields.ts";

const names = ["Name", "Session", "Token", "Template", "Service", "DNS"];
const toBody = (fields: PlainFields): PlainFields => pick(fields, names);

/** Prepared queries, identified by ID. A recreated query with the same name replaces the old one. */
export const preparedQuery: KindEndpoint = {
  kind: "prepared-query",
  toBody,
  label: (body) => `Prepared query ${getPlainText(body, "Name") || "without a name"}`,
  rights: (body) => [{ Resource: "query", Segment: getPlainText(body, "Name"), Access: "write" }],
  find: async (reading, body, ref) => {
    const query = await findSame(reading, "/v1/query", { kind: "prepared-query", body, ref });
    if (query === undefined) {
      await assertNotHidden(reading, [ref, getPlainText(body, "Name")]);
      return null;
    }
    // Writing back the redacted text when undoing would destroy the query's token.
    if (getPlainText(query, "Token") === "<hidden>") {
      const userMessage = "Only a management token can read the token of a prepared query.";
      throw new AppError({ code: "consul_denied", userMessage });
    }
    return {
      body: toBody(query),
      index: getModifyIndex(query),
      ref: getPlainText(query, "ID"),
      unknown: pickUnknownFields(query, names),
    };
  },
  tryOut: async (reading, body) => {
    const session = getPlainText(body, "Session");
    const isGone =
      session !== "" &&
      (await getList(reading, `/v1/session/info/${encodeURIComponent(session)}`)).length === 0;
    if (isGone)
      return {
        status: 400,
        text: "its session no longer exists, and Consul deletes a query together with its session",
      };
    return send(reading, "PUT", `/v1/query/${generateUnusedId()}`, body);
  },
  put: (reading, body, live) =>
    live === null
      ? send(reading, "POST", "/v1/query", body)
      : send(reading, "PUT", `/v1/query/${encodeURIComponent(live.ref)}`, { ...live.unknown, ...body }),
  remove: (reading, live) => send(reading, "DELETE", `/v1/query/${encodeURIComponent(live.ref)}`),
  newIdText: "Update clients that run the query by its old ID, or use its name.",
};

/**
 * Consul's list leaves out queries that the token can't read. A request by ID or name returns an error instead.
 * @throws AppError `consul_denied`
 */
async function assertNotHidden(reading: Reading, idsOrNames: readonly string[]): Promise<void> {
  for (const idOrName of idsOrNames.filter((text) => text !== ""))
    await getOne(reading, `/v1/query/${encodeURIComponent(idOrName)}/explain`).catch((error: unknown) => {
      if (!hasConsulErrorText("queryNotFound", error)) throw error;
    });
}
