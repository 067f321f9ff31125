import "server-only";
import { headers } from "next/headers";
import { cache } from "react";
import type { TicketOwner } from "#core/kernel/operations/operation.ts";
import { getRuntime } from "./runtime.ts";

/** The caller of the API: a program with a token, or a user with a session cookie. */
export const resolveApiCaller = cache(
  async (address: string, requestId: string): Promise<TicketOwner | null> => {
    return getRuntime().identifyCaller(new Headers(await headers()), address, requestId);
  },
);
