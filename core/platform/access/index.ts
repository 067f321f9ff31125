export { createAccountOperations } from "./account/account-operations.ts";
export { findConfiningFolders, findFolderCallerId, listOwnFolders } from "./folder-access.ts";
export { createConfirmationRequiredError, findSessionPolicyError } from "./policy/session-needs.ts";
export { readOidcSettings } from "./provider/oidc-settings.ts";
export { type AccessService, createAccessService } from "./service.ts";
export { reencryptTwoFactorAndEndSessions } from "./sign-in/key-change.ts";
export type { SignedIn, SignInAnswer } from "./sign-in/sign-in.ts";
export { toClientNetwork } from "./sign-in/throttle.ts";
export {
  type RedeemedTicket,
  type TicketKind,
  TicketRefused,
  type TicketService,
  type TicketUse,
} from "./tickets.ts";
export { createUserOperations, createUserStateOperations } from "./users/user-operations.ts";
