"use server";

import { createServerAction } from "#app/_server/action.ts";

export const getConfirmation = createServerAction("account.confirmation");
export const confirmIdentity = createServerAction("account.confirm");
