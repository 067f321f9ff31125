import type { Readable } from "node:stream";
import type { HeaderPair, StalenessHeaders } from "./responses/headers.ts";
import type { RateLimitPatience } from "./retries/rate-limit.ts";

export type ConsulJsonResponse = StalenessHeaders & {
  json: unknown;
  address: string;
  /** The responding agent's clock. */
  date: string | null;
};

/** A `GET /v1/snapshot` response with status 200 and an unread body. */
export type ConsulSnapshotResponse = StalenessHeaders & {
  requestLine: string;
  /** The address that answered. */
  address: string;
  status: number;
  /** Exactly as received, in order. */
  headers: HeaderPair[];
  firstByteMs: number;
  body: Readable;
};

export type SnapshotRequest = {
  datacenter: string;
  stale: boolean;
  /** Replaces the connection's token for this request. */
  token?: string;
  /** Use only this address of the connection. */
  address?: string;
  firstByteTimeoutMs: number;
  idleTimeoutMs: number;
  signal: AbortSignal;
};

export type ConsulRestoreRequest = {
  datacenter: string;
  token?: string;
  bytes: number;
  body: Readable;
  idleTimeoutMs: number;
  answerTimeoutMs: number;
  signal: AbortSignal;
};

export type ConsulChangeRequest = {
  method: "PUT" | "POST" | "DELETE";
  token?: string;
  /** Use only this address of the connection. */
  address?: string;
  body?: string | Buffer;
  timeoutMs?: number;
  /** The maximum size of the response, if it can be larger than usual. */
  bytesMax?: number;
  signal?: AbortSignal;
};

export type ItemsOptions = RateLimitPatience & {
  token?: string;
  /** The maximum size of one item. */
  itemBytesMax: number;
  /** Fail if Consul says that it has left out items, which it does since 1.11, or if a gateway has answered instead. */
  needsAllItems?: boolean;
  firstByteTimeoutMs: number;
  idleTimeoutMs: number;
  signal: AbortSignal;
};

export type QueryOptions = RateLimitPatience & {
  token?: string;
  /** Use only this address of the connection. */
  address?: string;
  /** For a path without `?dc=`: start with the address that responds for this datacenter. */
  datacenter?: string;
  timeoutMs?: number;
  /** Statuses besides 200 whose body is a valid response. */
  acceptStatuses?: number[];
  /**
   * For a list that grows with the cluster. It is read as a stream of any length, and the result has only what this
   * returns for each item. undefined leaves the item out.
   */
  keepOfItem?: (item: unknown) => unknown;
  /** Whether another address may know more than this response contains. */
  isPoor?: (json: unknown) => boolean;
};
