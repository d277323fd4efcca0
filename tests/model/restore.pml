/* A database restore: the engines stop, the row returns to an earlier state, and the provider keeps its state.
   Included by payment.pml. README.md lists the assumptions. */

#if !defined(UNDETECTED)
#define MAY_RESTORE true
#elif defined(CHARGE_NOT_VISIBLE) || !defined(INQ)
#define MAY_RESTORE (!IN_FLIGHT)
#else
#define MAY_RESTORE PROVIDER_IS_SETTLED
#endif

/* Responses are lost. Requests that the provider may still book merge into attempt 1: only an idempotent provider can
   have several, and it books them as one. */
inline mergeRequests() {
  wire[1] = (ANY_MAY_BE_BOOKED -> WRITTEN : NOTHING);
  sendOver[1] = (wire[1] != WRITTEN);
#if MAX_SENDS > 1
  wire[2] = NOTHING; sendOver[2] = 0;
#endif
#if MAX_SENDS > 2
  wire[3] = NOTHING; sendOver[3] = 0;
#endif
}

/* Chooses any state that the row may have passed through, because a stored copy would multiply the state space.
   A backup of a final state equals the current row, so restoring it is an ordinary crash. */
inline loadBackup() {
  openAttempt = 0; graceOver = 0; lateCase = 0;
  if
#if defined(BACKUP_BEFORE_CLAIM) /* the client's retry gets a new operation id, which the provider has never seen */
  :: status = ABSENT; accepted = 0; sent = 0; deadlineOver = 0; windowOver = 0;
     verdict = NOTHING; visible = 0; wire[1] = NOTHING
#endif
  :: status = PROCESSING; accepted = 0; sent = 0; deadlineOver = 0
  :: accepted -> status = PROCESSING; sent = 0
  :: accepted -> status = PROCESSING; sent = 1; openAttempt = 1
  :: sent > 0 -> status = UNKNOWN; sent = 1
  :: sent > 0 && CAN_RESEND -> status = UNKNOWN; sent = 1; openAttempt = 1
  fi;
  reservation = (accepted -> ACTIVE : 0);
#if defined(PENDING)
  if
  :: status == UNKNOWN
  :: pendingRecorded = 0
  fi;
#endif
#if !defined(CHECK_LOST_RESPONSE)
  told201 = 0; told402 = 0;
#endif
}

/* The engine's key window starts again, while the provider's does not. */
inline restartWindow() { keyOlderThanWindow = (CAN_RESEND && verdict != NOTHING); windowOver = 0 }

/* tekil.after_restore. The extra attempt merges with the backup's attempts: the rules read only the earliest start,
   the latest send_before and whether an attempt is open. */
inline afterRestore() {
#if defined(WINDOW_FROM_RESTORE)
  if
  :: !accepted -> restartWindow()
  :: else
  fi;
#endif
#if defined(GRACE_NOT_RESTARTED)
  graceOver = (sent > 0);
#endif
  accepted = 1; reservation = ACTIVE;
#if !defined(NO_RESTORE_ATTEMPT)
  sent = 1;
#endif
}

/* An engine can crash at any step, so waiting for idle engines excludes no moment. */
proctype Restore() {
  do
  :: atomic { step[0] == IDLE && step[1] == IDLE && (status != ABSENT || dropped) && MAY_RESTORE ->
       mergeRequests();
       loadBackup();
       if
#if defined(UNDETECTED)
       :: sent == 0 -> restartWindow(); sendOver[1] = 0
#else
       :: LIVING -> afterRestore()
#endif
       :: else
       fi;
       raiseEpoch(); held = 0; due = LIVING } /* if undetected, the stopped holder's lease expires to the same effect */
  od
}
