/**
 * The exit codes. `found` means that the command found a problem or differences, such as an invalid archive.
 * `unproven` only occurs for a restore or a revert: data was sent, but the datacenter's data could not be verified.
 * `reverted`: a revert would bring back what an earlier one undid.
 * The last two are those of a shell for SIGINT and SIGPIPE.
 */
export const exitCodes = {
  fine: 0,
  found: 1,
  wrongUse: 2,
  unproven: 3,
  reverted: 4,
  interrupted: 130,
  pipeClosed: 141,
} as const;
export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

/** The command was used incorrectly: an unknown flag, a missing file. The message is a sentence for the user. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** The reader closed the pipe, like `head` after ten lines. Not an error. */
export class PipeClosed extends Error {
  override readonly name = "PipeClosed";
}

/** The output can't be written for another reason, such as a full disk. */
export class OutputFailed extends Error {
  override readonly name = "OutputFailed";
}

/** Snapkeep's server can't be reached, or has refused a request. */
export class RequestFailed extends Error {
  override readonly name = "RequestFailed";
  /** Whether the same request may succeed later, for example after a restart. */
  readonly isTransient: boolean;
  /** Whether the server has refused it only because of other work, which will end soon. */
  readonly isBusy: boolean;
  constructor(message: string, isTransient: boolean, isBusy = false) {
    super(message);
    this.isTransient = isTransient;
    this.isBusy = isBusy;
  }
}
