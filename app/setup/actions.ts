"use server";

import { headers } from "next/headers";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { runAsActionResult } from "#app/_server/action.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { forwardSetCookies, toViewer } from "#app/_server/session.ts";
import { recommendedPolicy, type SetupInput, type Viewer } from "#core/platform/access/contract.ts";

/** @param withPolicy also turns on the recommended sign-in policy. */
export async function createFirstAdmin(
  input: SetupInput,
  withPolicy: boolean,
): Promise<ActionResult<Viewer>> {
  return runAsActionResult(async (context) => {
    const { caller, setCookies } = await getRuntime().sessions.createFirstAdmin(
      input,
      new Headers(await headers()),
      context,
    );
    await forwardSetCookies(setCookies);
    if (withPolicy === true)
      await getRuntime().execute("people.setSignInPolicy", caller, recommendedPolicy, context);
    return toViewer(caller);
  });
}
