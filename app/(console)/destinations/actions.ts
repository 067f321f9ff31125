"use server";

import { action } from "#app/_server/action.ts";

export const saveDestination = action("copies.saveDestination");
export const removeDestination = action("copies.removeDestination");
export const testDestination = action("copies.test");
export const tryDestination = action("copies.tryDestination");
export const makeRecoveryKit = action("copies.beginKeys");
export const encryptCopies = action("copies.confirmKeys");
export const chooseDatabase = action("copies.chooseDatabase");
export const confirmDestination = action("copies.confirmDestination");
export const retryCopies = action("copies.retry");
export const copyOlder = action("copies.copyOlder");
export const bringBack = action("copies.bringBack");
