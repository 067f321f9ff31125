"use server";

import { headers } from "next/headers";
import type { ActionResult } from "#app/_client/server-actions/action-result.ts";
import { runAsActionResult } from "#app/_server/action.ts";
import { getRuntime } from "#app/_server/runtime.ts";
import { forwardSetCookies } from "#app/_server/session.ts";
import type {
  PasskeySignInInput,
  SecondFactorInput,
  SignInInput,
  SignInStep,
} from "#core/platform/access/contract.ts";

type Sessions = ReturnType<typeof getRuntime>["sessions"];
type RequestContext = Parameters<Sessions["signIn"]>[2];
type Answer = { next: SignInStep; setCookies: string[] };

/** Runs one step of the sign-in. Only its cookies and the next step go to the browser. */
async function runSignInStep(
  work: (sessions: Sessions, received: Headers, context: RequestContext) => Promise<Answer>,
): Promise<ActionResult<SignInStep>> {
  return runAsActionResult(async (context) => {
    const { next, setCookies } = await work(getRuntime().sessions, new Headers(await headers()), context);
    await forwardSetCookies(setCookies);
    return next;
  });
}

export async function signIn(input: SignInInput): Promise<ActionResult<SignInStep>> {
  return runSignInStep((sessions, received, context) => sessions.signIn(input, received, context));
}

export async function secondFactor(input: SecondFactorInput): Promise<ActionResult<SignInStep>> {
  return runSignInStep((sessions, received, context) =>
    sessions.signInWithTwoFactorCode(input, received, context),
  );
}

export async function beginPasskey(): Promise<ActionResult<Awaited<ReturnType<Sessions["beginPasskey"]>>>> {
  return runAsActionResult(() => getRuntime().sessions.beginPasskey());
}

export async function passkey(input: PasskeySignInInput): Promise<ActionResult<SignInStep>> {
  return runSignInStep((sessions, received, context) => sessions.signInWithPasskey(input, received, context));
}

/** @returns the address of the identity provider's page */
async function beginProviderSignIn(next: string, isReauthentication: boolean): Promise<ActionResult<string>> {
  return runAsActionResult(async () => {
    const providerStart = await getRuntime().sessions.beginProvider(
      next,
      new Headers(await headers()),
      isReauthentication,
    );
    await forwardSetCookies(providerStart.setCookies);
    return providerStart.url;
  });
}

export async function beginProvider(next: string): Promise<ActionResult<string>> {
  return beginProviderSignIn(next, false);
}

/** The same in a second tab, for a user who must authenticate again. */
export async function beginProviderAgain(): Promise<ActionResult<string>> {
  return beginProviderSignIn("/sign-in/confirmed", true);
}

export async function signOut(): Promise<ActionResult<null>> {
  return runAsActionResult(async (context) => {
    await forwardSetCookies(await getRuntime().sessions.signOut(new Headers(await headers()), context));
    return null;
  });
}
