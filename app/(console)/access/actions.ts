"use server";

import { createServerAction } from "#app/_server/action.ts";

export const listUsers = createServerAction("people.list");
export const createUser = createServerAction("people.create");
export const setGrants = createServerAction("people.setGrants");
export const setBreakGlass = createServerAction("people.setBreakGlass");
export const disableUser = createServerAction("people.disable");
export const enableUser = createServerAction("people.enable");
export const removeUser = createServerAction("people.remove");
export const resetPassword = createServerAction("people.resetPassword");
export const resetSecondFactor = createServerAction("people.resetSecondFactor");
export const endSessions = createServerAction("people.endSessions");
export const getSignInPolicy = createServerAction("people.signInPolicy");
export const setSignInPolicy = createServerAction("people.setSignInPolicy");
export const createToken = createServerAction("tokens.create");
export const revokeToken = createServerAction("tokens.revoke");
