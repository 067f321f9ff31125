"use client";
import { useEffect } from "react";
import { isPageOutdated, keepInput, keptInputKey } from "#app/_client/upgrade.ts";
import { ReloadButton, reloadHint, upgradeToastId } from "#app/_ui/controls/reload-button.tsx";
import { showToast } from "#app/_ui/status/toast.ts";

async function refillSavedInput(): Promise<void> {
  const savedJson = sessionStorage.getItem(keptInputKey);
  if (savedJson === null) return;
  sessionStorage.removeItem(keptInputKey);
  await (await import("./refill.ts")).refillForms(JSON.parse(savedJson));
}

/** Offers a reload if the failed button has no error note that does, and fills in the input afterwards. */
export function AfterUpgrade(): null {
  const isOutdated = isPageOutdated.useValue((value) => value);
  // The page also works if storage is forbidden.
  useEffect(() => void refillSavedInput().catch(() => undefined), []);
  useEffect(() => {
    window.addEventListener("snapkeep:outdated", keepInput);
    return () => window.removeEventListener("snapkeep:outdated", keepInput);
  }, []);
  useEffect(() => {
    if (!isOutdated) return;
    const message = (
      <div className="row between">
        {reloadHint} <ReloadButton />
      </div>
    );
    showToast({
      id: upgradeToastId,
      tone: "warn",
      autoClose: false,
      title: "Snapkeep was upgraded",
      message,
    });
  }, [isOutdated]);
  return null;
}
