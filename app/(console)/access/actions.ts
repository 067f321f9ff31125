"use server";

import { action } from "#app/_server/action.ts";

export const listUsers = action("people.list");
export const createUser = action("people.create");
export const setGrants = action("people.setGrants");
export const setBreakGlass = action("people.setBreakGlass");
export const disableUser = action("people.disable");
export const enableUser = action("people.enable");
export const removeUser = action("people.remove");
export const resetPassword = action("people.resetPassword");
export const resetSecondFactor = action("people.resetSecondFactor");
export const endSessions = action("people.endSessions");
export const getSignInPolicy = action("people.signInPolicy");
export const setSignInPolicy = action("people.setSignInPolicy");
export const createToken = action("tokens.create");
export const revokeToken = action("tokens.revoke");
