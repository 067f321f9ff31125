"use server";

import { action } from "#app/_server/action.ts";

export const getConfirmation = action("account.confirmation");
export const confirmIdentity = action("account.confirm");
