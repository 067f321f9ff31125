import { randomUUID } from "node:crypto";
import { z } from "zod";
import { parseConsulResponse } from "#core/engine/consul/index.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { ConsulResponse, PlainFields } from "./kind.ts";

const plain: z.ZodType<PlainFields> = z.record(z.string(), z.json());

const addDatacenterQuery = ({ datacenter }: PlanConnection, path: string): string =>
  `${path}${path.includes("?") ? "&" : "?"}dc=${encodeURIComponent(datacenter)}`;

/** Reads from the leader, if the endpoint supports it. */
function fetchFromLeader(
  reading: PlanConnection,
  path: string,
  keepOfItem?: (item: unknown) => unknown,
): Promise<unknown> {
  const consistentPath = `${path}${path.includes("?") ? "&" : "?"}consistent=`;
  return reading.client.getJson(addDatacenterQuery(reading, consistentPath), {
    token: reading.token,
    keepOfItem,
  });
}

/** Reads a list of any length, and keeps only the wanted records in memory. */
export async function fetchRecordList(
  reading: PlanConnection,
  path: string,
  isWanted: (record: PlainFields) => boolean = () => true,
): Promise<PlainFields[]> {
  const records = await fetchFromLeader(reading, path, (item) =>
    isWanted(parseConsulResponse(plain, item, path)) ? item : undefined,
  );
  return parseConsulResponse(z.array(plain).nullable(), records, path) ?? [];
}

export async function fetchRecord(reading: PlanConnection, path: string): Promise<PlainFields> {
  return parseConsulResponse(plain, await fetchFromLeader(reading, path), path);
}

export function sendRecordRequest(
  reading: PlanConnection,
  method: "PUT" | "POST" | "DELETE",
  path: string,
  body?: PlainFields,
  address?: string,
): Promise<ConsulResponse> {
  const { client, token, signal } = reading;
  return client.change(addDatacenterQuery(reading, path), {
    method,
    address,
    token,
    signal,
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
}

export const getModifyIndex = (fields: PlainFields): number => Number(fields.ModifyIndex ?? 0);

/** A random ID that no record has, for changes that are only tests. */
export const generateUnusedId = (): string => randomUUID();
