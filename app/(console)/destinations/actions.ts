"use server";

import { createServerAction } from "#app/_server/action.ts";

export const saveDestination = createServerAction("copies.saveDestination");
export const removeDestination = createServerAction("copies.removeDestination");
export const testDestination = createServerAction("copies.test");
export const tryDestination = createServerAction("copies.tryDestination");
export const makeRecoveryKit = createServerAction("copies.beginKeys");
export const encryptCopies = createServerAction("copies.confirmKeys");
export const chooseDatabase = createServerAction("copies.chooseDatabase");
export const confirmDestination = createServerAction("copies.confirmDestination");
export const retryCopies = createServerAction("copies.retry");
export const copyOlder = createServerAction("copies.copyOlder");
export const bringBack = createServerAction("copies.bringBack");
