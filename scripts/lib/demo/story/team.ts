import { randomBytes } from "node:crypto";
import type { Caller, UserCaller } from "#core/kernel/operations/operation.ts";
import type { Role } from "#core/platform/access/names.ts";
import { dc1, newRequest, type Stage } from "./stage.ts";

export type Account = { username: string; role: Role; password: string };
export type Team = Awaited<ReturnType<typeof createTeam>>;

const newAccount = (username: string, role: Role): Account => ({
  username,
  role,
  password: randomBytes(12).toString("base64url"),
});

/** Creates the administrator, three more users and the token of a deploy pipeline. */
export async function createTeam({ runtime, act }: Stage) {
  const { sessions } = runtime;
  const first = newAccount("admin", "administrator");
  const setup = { ...first, setupToken: runtime.setupToken ?? "" };
  const { caller: admin } = await sessions.createFirstAdmin(setup, new Headers(), newRequest());
  const accounts = [first];

  /** @returns the user's first sign-in, which replaces the one-time password. */
  async function invite(username: string, role: Role, scopes: object[] = [{}]) {
    const account = newAccount(username, role);
    accounts.push(account);
    const { password } = await act(admin, "people.create", {
      name: username,
      grants: scopes.map((scope) => ({ role, ...scope })),
    });
    return async (): Promise<UserCaller> => {
      const input = { username, password, newPassword: account.password };
      const { caller } = await sessions.signIn(input, new Headers(), newRequest());
      if (caller === null) throw new Error(`${username} could not sign in.`);
      return caller;
    };
  }

  const signInOnCall = await invite("on-call", "restorer");
  const signInDeveloper = await invite("developer", "viewer");
  const folders = ["checkout/", "shop/"].map((folder) => ({ ...dc1, folder }));
  const signInMember = await invite("member", "folder", folders);
  await signInMember();
  const { text } = await act(admin, "tokens.create", { name: "deploy", grants: [{ role: "operator" }] });

  async function identifyPipeline(): Promise<Caller> {
    const caller = await runtime.identifyCaller(
      new Headers({ authorization: `Bearer ${text}` }),
      "127.0.0.1",
    );
    if (caller === null) throw new Error("The pipeline's token was not accepted.");
    return caller;
  }

  return { accounts, admin, identifyPipeline, signInOnCall, signInDeveloper };
}
