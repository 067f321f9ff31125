import type { z } from "zod";
import { AppError } from "../errors.ts";
import type { AuditChanges } from "./audit-changes.ts";
import type { LimitedResource } from "./limits.ts";
import { type Grant, hasOnlyFolders, type Permission } from "./permission.ts";
import type { Scope } from "./scope.ts";

/**
 * A caller's roles. `within` has the current roles of an API token's creator. The token only has the
 * permissions that both have, so it can't keep permissions that its creator lost.
 */
export type CallerRoles = { grants: readonly Grant[]; within?: readonly Grant[] };

/**
 * What the sign-in policy still asks of a session. `enrollment`: the user has to set up two-factor
 * authentication. `two-factor`: the user has it, but this session didn't use it. `recent`: the last sign-in
 * is too long ago for some operations.
 */
export type UnmetSignInRequirement = "enrollment" | "two-factor" | "recent";

/**
 * Who calls an operation. `system` is Snapkeep itself (start-up, crash cleanup, schedules) and the command line on
 * its host.
 */
export type Caller =
  | ({
      kind: "person";
      userId: string;
      name: string;
      /** The strongest role, for screens and the audit log. */
      role: string;
      sessionId: string;
      /** "password", "password and code", "passkey", or the provider's name. */
      signedInWith: string;
      /** If unset, the session meets the sign-in policy for every operation. */
      lacks?: UnmetSignInRequirement;
      /** Only with `lacks`: the user signs in at the identity provider. */
      isFromProvider?: boolean;
    } & CallerRoles)
  | ({
      kind: "token";
      tokenId: string;
      name: string;
      role: string;
      /** The user who created the token. null: it was created on the command line. */
      makerId: string | null;
    } & CallerRoles)
  | { kind: "system"; name: string };

export type UserCaller = Extract<Caller, { kind: "person" }>;
/** A ticket belongs to a user in a browser or to a program with an API token. */
export type TicketOwner = Exclude<Caller, { kind: "system" }>;

/**
 * The ID that a ticket is bound to. @throws AppError `forbidden` for Snapkeep itself, which needs no ticket.
 */
export function requireTicketOwnerId(caller: Caller): string {
  if (caller.kind === "person") return caller.userId;
  if (caller.kind === "token") return caller.tokenId;
  throw new AppError("forbidden", "Sign in or use an API token to do this.");
}

/** The user behind a caller. A token counts as its creator. null: no specific user. */
export function findCallerUserId(caller: Caller): string | null {
  switch (caller.kind) {
    case "person":
      return caller.userId;
    case "token":
      return caller.makerId;
    case "system":
      return null;
    default:
      return caller satisfies never;
  }
}

/**
 * Why Snapkeep runs an operation itself. `slot`: a scheduled drill is due. `approval`: a change was approved;
 * `basis` is what its request was for.
 */
export type OperationCause =
  { kind: "slot"; scheduleId: string; due: Date } | { kind: "approval"; basis: string };

/** The user or token whose rate limits apply to a call, or null for Snapkeep itself. A folder's token has its own. */
export function getRateLimitKey(caller: Caller): string | null {
  if (caller.kind !== "token") return findCallerUserId(caller);
  return hasOnlyFolders(caller) ? caller.tokenId : (caller.makerId ?? caller.tokenId);
}

/** How and from where a request came. Every audit entry contains it. */
export type RequestContext = {
  requestId: string;
  /**
   * The client's address, as seen behind the configured number of proxies. `local` for Snapkeep's own
   * operations.
   */
  address: string;
  userAgent: string | null;
  door: "action" | "route" | "stream" | "cli" | "system";
  /** No entry point accepts this from outside, so that clients can't forge it. */
  cause?: OperationCause;
  /**
   * The server renders a page with the result, and the user may never see it: browsers and Next preload
   * pages. Only operations that `isSafeToPrefetch` allows get an answer. A refusal isn't logged, because the open page
   * asks again, and that request is.
   */
  isAhead?: true;
};

/** The object of an operation, for the permission check and the audit entry. */
export type OperationTarget = {
  kind: string;
  id: string | null;
  /** A label for users: `dc1 in prod-us`, `s-7f3k…`. */
  label: string;
  /**
   * The clusters and datacenters it belongs to. The caller needs the permission in each of them. If unset,
   * the caller needs it anywhere, and `run` must only return what the caller has permission to see.
   */
  scopes?: readonly Scope[];
  /**
   * The affected snapshot, if the target is something else. The snapshot's activity also lists this action.
   */
  snapshotId?: string | null;
};

export type AuditMode =
  /** Reading leaves no entry. */
  | "none"
  /** Reading is logged: one entry after it. */
  | "read"
  /** A change in the database. The entry commits in the same transaction. */
  | "change"
  /** An effect outside of the database: an entry before it and one after. */
  | "act"
  /**
   * An `act` that continues after the call. `run` passes the correlation ID to the code that writes the
   * outcome.
   */
  | "long-act";

/** What all audit entries of one action have in common. A long operation keeps it until its outcome. */
export type AuditedAction = {
  action: string;
  caller: Caller | null;
  request: RequestContext;
  target: Pick<OperationTarget, "id" | "label" | "scopes" | "snapshotId">;
  reason: string | null;
  correlationId: string;
  changes?: AuditChanges | null;
};

/** What `run` gets besides its input. The audit entry commits with the open transaction `Tx`. */
export type OperationContext<Tx> = {
  caller: Caller;
  request: RequestContext;
  /** Connects the audit entries before and after an operation. */
  correlationId: string;
  tx: Tx;
  subject: AuditedAction;
  /** Where the caller has the permission; null: everywhere. Lists must only show objects within it. */
  reach: readonly Scope[] | null;
  /**
   * Runs `work` after the commit, and never without one. The operation waits until the returned promise
   * settles.
   */
  afterCommit(work: () => unknown): void;
  /** Reports the change. Only the operation's `auditFields` reach the log, and the names of changed `secrets`. */
  changed(before: object | null, after: object | null): void;
};

export type ApiMethod = "GET" | "HEAD" | "POST" | "PUT" | "DELETE";

/** The endpoint of an operation. Its path is below `/api/v1`, with parameters in braces as in OpenAPI. */
export type OperationEndpoint = readonly [
  route: `${ApiMethod} /${string}`,
  summary: string,
  more?: {
    /** Default: 200. 202: the job continues after the response, which contains its ID. */
    status?: 201 | 202;
    /** With `Prefer: wait`, the response is that of this operation, once the job with the same ID has ended. */
    waitsWith?: "folders.getSnapshot" | "folders.getRevert";
    /** A GET whose input can be too long for a URL is also served as POST. */
    alsoPost?: true;
    /** Bytes instead of JSON: served by `server/`, and only for API tokens. Browsers use tickets. */
    bytes?: { requestType?: string; responseTypes?: readonly string[] };
  },
];

/**
 * An action that a user or a program can perform. Entry points know operations by name. They never check a
 * permission, parse an input or write an audit entry themselves.
 */
export type Operation<Input extends z.ZodType, Output extends z.ZodType, Context> = {
  name: string;
  /** If unset, `operationsWithoutEndpoint` in core/runtime/api/endpoints.ts must have the reason. */
  api?: OperationEndpoint;
  input: Input;
  output: Output;
  /** null: every signed-in caller. Of these operations, a user who has only folders gets those of their account. */
  permission: Permission | null;
  /**
   * What a session needs, if the sign-in policy asks for it. If unset, two-factor authentication. `recent`:
   * also a recent sign-in. `enrolling`: the same, except for users who have to set up two-factor
   * authentication first. `any`: nothing. API tokens and the command line need none of these.
   */
  signIn?: "recent" | "enrolling" | "any";
  audit: AuditMode;
  /** The limited resource of `limits.ts` that it uses. Without it or `sharesRun`, it only reads and writes a few rows. */
  uses?: LimitedResource;
  /**
   * It reads something for every datacenter. Its calls run one at a time, and those of one caller with the same input
   * share a run. Only for the audit mode `none`.
   */
  sharesRun?: true;
  /**
   * The call starts work: a download, a check, a request to Consul or a program. Rendering a page never does
   * that.
   */
  startsWork?: true;
  /** The name of the action in the audit log, such as `snapshot.take`. */
  auditAction: string;
  /** The fields of a changed row that the log may contain. All other fields are left out. */
  auditFields?: readonly string[];
  /**
   * The permission that a caller needs in the target's scopes to learn that it exists. Without it, the caller
   * gets the same answer as for an unknown ID. If unset, refusals reveal that the target exists.
   */
  seenWith?: Permission;
  /**
   * Loads the object of the operation.
   * @throws AppError `not_found` if it doesn't exist.
   */
  target(context: Context, input: z.output<Input>): Promise<OperationTarget> | OperationTarget;
  /** The user's reason, if this operation asks for one. */
  reason?(input: z.output<Input>): string | null;
  /** A short text beside the outcome in the audit log. */
  detail?(input: z.output<Input>): string;
  /**
   * How the result is logged. null: the caller learned nothing, so a `read` leaves no entry. `failed`: the
   * operation responded, but it found a problem. A `long-act` only has a result if it has started no job.
   */
  judge?(output: z.input<Output>): { outcome: "ok" | "failed"; detail?: string } | null;
  /**
   * A check that takes too long for a transaction. It runs right before `run`, outside of the transaction.
   */
  before?(input: z.output<Input>, caller: Caller | null): Promise<void>;
  /**
   * The answer if the change weakens the protection of a datacenter, and waits for approval. If unset, such a change
   * is refused.
   */
  whileWaiting?(requestId: string, input: z.output<Input>): Promise<z.input<Output>> | z.input<Output>;
  /** Replaces fields of the input that a request for approval must not store, not even encrypted. */
  hiddenInRequest?: Readonly<Record<string, string>>;
  run(context: Context, input: z.output<Input>): Promise<z.input<Output>>;
};

/**
 * Whether a call leaves no audit entry and starts no work. Only then can the server render a page with the
 * result.
 */
export function isSafeToPrefetch({ audit, startsWork }: { audit: AuditMode; startsWork?: true }): boolean {
  return audit === "none" && startsWork !== true;
}
