export { createAccountOperations } from "./account-operations.ts";
export { changeSignInKey } from "./key-change.ts";
export { readOidcSettings } from "./oidc-settings.ts";
export { type AccessService, createAccessService } from "./service.ts";
export { findSessionPolicyError, createConfirmationRequiredError } from "./session-needs.ts";
export type { SignedIn, SignInAnswer } from "./sign-in.ts";
export { toClientNetwork } from "./throttle.ts";
export {
  type RedeemedTicket,
  type TicketKind,
  TicketRefused,
  type TicketService,
  type TicketUse,
} from "./tickets.ts";
export { createUserOperations } from "./user-operations.ts";
