"use client";
import { useEffect } from "react";

/** Some browsers refuse this after a visit to another site. */
export function CloseTab(): null {
  useEffect(() => window.close(), []);
  return null;
}
