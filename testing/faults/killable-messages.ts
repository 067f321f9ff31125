import type { Caller } from "#core/kernel/operations/operation.ts";
import type { OperationName, UserCaller } from "../runtime.ts";
import type { HoldPoint } from "./hold.ts";

/** The messages between a test and its server process. */
export type ToServer =
  | { kind: "execute"; call: number; name: OperationName; caller: Caller | null; input: unknown }
  | { kind: "hold"; call: number; point: HoldPoint }
  /** Applies retention now. */
  | { kind: "sweep"; call: number }
  /** Runs a round of the copier or of the alerts now, or signs the administrator in again. */
  | { kind: "copy" | "watch" | "signIn"; call: number }
  | { kind: "stop"; call: number };

export type FromServer =
  | { kind: "ready"; origin: string; cookie: string; user: UserCaller }
  | { kind: "failed"; text: string }
  /** An operation is paused at the step of this call. */
  | { kind: "reached"; call: number }
  | { kind: "answer"; call: number; output: unknown }
  | { kind: "refusal"; call: number; code: string; text: string };
