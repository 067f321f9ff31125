import { describeIgnoredParameters, examinePostgresql } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { createPostgresqlSource } from "../database/postgresql-marks.ts";
import { findReasonToWaitForDump, newDatabaseWarning } from "../database/restored-dump-check.ts";
import type { DoctorFinding } from "./finding.ts";

const protectionTexts = {
  socket: "over a socket",
  none: "not encrypted",
  encrypted: "encrypted, but the server's name isn't verified",
  verified: "encrypted and verified",
};

const ignoredSchemaText =
  "An earlier version ignored ?schema= and created the tables in public. Snapkeep still uses them. Remove the parameter from the URL.";

/** @returns whether it has Snapkeep's data, so that further checks make sense. */
export async function* checkPostgresql(env: Env, url: string): AsyncGenerator<DoctorFinding, boolean> {
  const name = "database";
  try {
    for (const text of describeIgnoredParameters(url)) yield { name, result: "warning", text };
    const { address, schema, protection, state, ignoresSchema } = await examinePostgresql(
      createPostgresqlSource(env, url),
    );
    const reason = findReasonToWaitForDump(env, state);
    if (reason !== null) {
      yield { name, result: "block", text: reason };
      return false;
    }
    yield { name, result: "pass", text: `${address}, schema ${schema}, ${protectionTexts[protection]}` };
    for (const text of generateWarnings(env, address, state === "empty"))
      yield { name, result: "warning", text };
    if (ignoresSchema) yield { name, result: "warning", text: ignoredSchemaText };
    return state !== "empty";
  } catch (error) {
    yield { name, result: "block", text: toAppError(error).userMessage };
    return false;
  }
}

function* generateWarnings(env: Env, address: string, isEmpty: boolean): Generator<string> {
  if (isEmpty) yield "It is empty. The first start creates the tables.";
  else if (env.SNAPKEEP_NEW_DATABASE === true) yield newDatabaseWarning;
  if (/\.consul\.?:\d/.test(address))
    yield "Consul resolves its name. If that Consul fails, Snapkeep can't restore it. Use a name that doesn't depend on Consul.";
}
