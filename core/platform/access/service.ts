import { createHash, randomBytes } from "node:crypto";
import type { Database, Tx } from "#core/engine/db/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { AppError } from "#core/kernel/errors.ts";
import { noProxies, type Proxies } from "#core/kernel/network/proxies.ts";
import type { Grant } from "#core/kernel/operations/permission.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { createAccount } from "./account/account.ts";
import type { SetupInput, SignInOffer } from "./contract.ts";
import { createPasskeys } from "./credentials/passkeys.ts";
import { createPasswordHasher, type ScryptCost } from "./credentials/password-hash.ts";
import { createPasswords } from "./credentials/passwords.ts";
import { createSecondFactor } from "./credentials/second-factor.ts";
import { createConfirmation } from "./policy/confirmation.ts";
import { createPolicy } from "./policy/policy.ts";
import { createGroupRoleService, type GroupRoleChange } from "./provider/group-roles.ts";
import type { OidcSettings } from "./provider/oidc-settings.ts";
import { createProviderSignIn } from "./provider/provider-sign-in.ts";
import { buildCookiePrefix, createAuth } from "./sign-in/auth.ts";
import { deriveAuthLibrarySecret } from "./sign-in/key-change.ts";
import { createSignInSessions } from "./sign-in/sessions.ts";
import { createLocalSignIn, type SignedIn } from "./sign-in/sign-in.ts";
import { createThrottle } from "./sign-in/throttle.ts";
import { createAccessStore } from "./store.ts";
import { createTicketService } from "./tickets.ts";
import type { LocalSignIn } from "./users/administrators.ts";
import { globalAdministratorGrant, parseGrants } from "./users/grants.ts";
import { createUsers } from "./users/users.ts";

const setupKey = "setup.tokenHash";

export type AccessDeps = {
  /** Those of `fetch`, to explain a failed connection to the provider. */
  proxies?: Proxies;
  db: Database;
  clock: Clock;
  box: SecretBox;
  baseUrl: string;
  isDemo?: boolean;
  /** null: only local accounts. */
  oidc?: OidcSettings | null;
  /** The current secret of `oidc`, if it can be renewed. */
  readClientSecret?: () => string | undefined;
  localSignIn?: LocalSignIn;
  /** For tests with many sign-ins. Default: OWASP's. */
  scryptCost?: ScryptCost;
  /** Finds a cluster by name or ID, for groups with a role in one cluster. Called at every sign-in. */
  findCluster?: (nameOrId: string) => Promise<string | null>;
  findClusterName?: (id: string) => Promise<string | null>;
  /** Records that a user's groups at the identity provider gave them other roles. */
  noteGroupRoles?: (change: GroupRoleChange, tx: Tx) => Promise<unknown>;
};
export type AccessService = ReturnType<typeof createAccessService>;

export function createAccessService(deps: AccessDeps) {
  const { db, clock, box, baseUrl, oidc = null, localSignIn: mode = "all" } = deps;
  const store = createAccessStore(db);
  const secret = deriveAuthLibrarySecret(box);
  const policy = createPolicy({ store, clock });
  const cookiePrefix = buildCookiePrefix(baseUrl, deps.isDemo ?? false);
  const library = {
    db,
    secret,
    baseUrl,
    cookiePrefix,
    policy,
    hasher: createPasswordHasher(deps.scryptCost),
  };
  const auth = createAuth({ ...library, provider: null });
  const provider = oidc?.name ?? null;
  const throttle = createThrottle(clock);
  const label = `Snapkeep ${new URL(baseUrl).host}`.replaceAll(":", " ");
  const secondFactor = createSecondFactor({ auth, store, clock, label });
  const passkeys = createPasskeys({ store, clock, baseUrl });
  // With its own queue, so that a transaction doesn't wait behind the sign-in attempts of strangers.
  const passwords = createPasswords({
    hasher: createPasswordHasher(deps.scryptCost),
    store,
    clock,
    throttle,
  });
  const users = createUsers({ auth, store, clock, passwords, secondFactor, policy, mode, provider });

  const { authenticate, noteActivity, signOut } = createSignInSessions({
    auth,
    store,
    clock,
    policy,
    baseUrl,
    cookiePrefix,
  });
  const proofs = { throttle, passwords, secondFactor, passkeys };
  const confirmation = createConfirmation({ db, store, clock, policy, provider, ...proofs });

  const local = createLocalSignIn({
    db,
    auth,
    store,
    clock,
    ...proofs,
    mode,
    provider,
    authenticate,
  });
  const groupRoles = createGroupRoleService({
    store,
    settings: oidc,
    findCluster: deps.findCluster ?? (async () => null),
    recordChange: deps.noteGroupRoles ?? (async () => undefined),
  });
  const offer: SignInOffer = {
    provider,
    localSignIn: provider === null ? "all" : mode,
    passkeys: passkeys.support,
  };

  return {
    authenticate,
    noteActivity,
    signOut,
    policy,
    /** The data of the sign-in page. */
    offer,
    signIn: local.signInWithPassword,
    secondFactor: local.signInWithCode,
    findPendingSecondFactor: local.findPendingSignIn,
    beginPasskeySignIn: passkeys.beginSignIn,
    passkeySignIn: local.signInWithPasskey,
    /** null without an identity provider. */
    provider:
      oidc === null
        ? null
        : createProviderSignIn({
            db,
            store,
            settings: oidc,
            proxies: deps.proxies ?? noProxies,
            readClientSecret: () => deps.readClientSecret?.() ?? oidc.clientSecret,
            createAuth: (config) => createAuth({ ...library, provider: config }),
            policy,
            baseUrl,
            clock,
            groupRoles,
            authenticate,
          }),
    groupRoles,
    users,
    /** Functions for users' own accounts. */
    own: {
      account: createAccount({
        store,
        clock,
        secondFactor,
        passkeys,
        provider,
        findClusterName: deps.findClusterName ?? (async () => null),
      }),
      secondFactor,
      passkeys,
      passwords,
      store,
      confirmation,
    },
    tickets: createTicketService({ store, box, clock }),
    ...createSetup({
      db,
      store,
      throttle,
      users,
      breakGlass: mode === "break-glass",
      signIn: local.signInWithPassword,
    }),

    /**
     * The ID of an account with this user name. The log must not contain unknown names, because they can be passwords.
     */
    findAccountId: async (username: string) => (await store.findUserByName(username))?.id ?? null,

    /** A user's current roles, or null if the user was removed or disabled. For API tokens. */
    async readUserGrants(userId: string): Promise<readonly Grant[] | null> {
      const user = await store.findUser(userId);
      return user === null || user.disabledAt !== null ? null : parseGrants(user.grantsJson);
    },
  };
}

/** Creates the first administrator with the one-time setup token that Snapkeep prints. */
function createSetup(deps: {
  db: Database;
  store: ReturnType<typeof createAccessStore>;
  throttle: ReturnType<typeof createThrottle>;
  users: ReturnType<typeof createUsers>;
  breakGlass: boolean;
  signIn: ReturnType<typeof createLocalSignIn>["signInWithPassword"];
}) {
  const { db, store, throttle, users, breakGlass } = deps;
  const hashToken = (token: string) => createHash("sha256").update(token).digest("hex");

  return {
    isSetupNeeded: async () => (await store.countUsers()) === 0,

    /** Creates a new setup token if there is no account yet. Only its hash is stored. */
    async issueSetupTokenIfNoUsers(): Promise<string | null> {
      if ((await store.countUsers()) > 0) return null;
      const token = randomBytes(18).toString("base64url");
      await store.writeSetting(setupKey, hashToken(token));
      return token;
    },

    /** @throws AppError `unauthenticated` if the token is wrong or was already used. */
    async createFirstAdmin(input: SetupInput, headers: Headers, address: string): Promise<SignedIn> {
      const markSucceeded = throttle.countAttemptOrThrow("setup", address);
      const { username, password } = input;
      // In one transaction, because a crash must not leave a used token without an administrator.
      await db.transaction(async (tx) => {
        const isSetupOpen = (await store.countUsers()) === 0;
        if (!isSetupOpen || !(await store.removeSettingIfEqual(setupKey, hashToken(input.setupToken), tx))) {
          throw new AppError(
            "unauthenticated",
            isSetupOpen
              ? "Wrong setup token. Find it in Snapkeep's output from the last start."
              : "Snapkeep is already set up. Sign in.",
            { field: "setupToken" },
          );
        }
        const user = {
          name: username,
          grants: [globalAdministratorGrant],
          breakGlass,
          from: "setup",
          password,
        };
        await users.create(user, tx);
      });
      markSucceeded();
      const answer = await deps.signIn({ username, password }, headers, address);
      if (answer.next !== "done") throw new Error("A new account owes nothing at its first sign-in.");
      return { caller: answer.caller, setCookies: answer.setCookies };
    },
  };
}
