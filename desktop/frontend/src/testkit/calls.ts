// The calls that any test can answer by name. For a folder that isn't listed, write `fakeApi<typeof itsCalls>({ … })`.
import type { Api } from '../base/api/client'
import type { lookupCalls } from '../server/citizens/lookup/calls'
import type { openDataCalls } from '../server/citizens/opendata/calls'
import type { diagnosticsCalls } from '../feature/doctor/calls'
import type { networkCalls } from '../feature/network/calls'
import type { officeJoinCalls } from '../peers/joining/officejoin/calls'
import type { provinceJoinCalls } from '../peers/joining/provincejoin/calls'
import type { refoundCalls } from '../peers/joining/refound/calls'
import type { setupCalls } from '../peers/joining/setup/calls'
import type { accessLogCalls } from '../machine/audit/accesslog/calls'
import type { attendanceCalls } from '../machine/heartbeat/lastseen/calls'
import type { auditLogCalls } from '../machine/audit/auditlog/calls'
import type { awaitedCalls } from '../office/directives/awaited'
import type { backupsCalls } from '../machine/backups/calls'
import type { lostFilesCalls } from '../machine/recovery/lostfiles/calls'
import type { machinesCalls } from '../machine/machines/calls'
import type { officersCalls } from '../machine/accounts/staff/calls'
import type { passwordsCalls } from '../machine/accounts/passwords/calls'
import type { protectionCalls } from '../machine/keys/protection/calls'
import type { rollbackCalls } from '../machine/recovery/rollback/calls'
import type { signInCalls } from '../machine/accounts/signin/calls'
import type { staffListCalls } from '../machine/accounts/staff/stafflist/calls'
import type { timekeeperCalls } from '../machine/timekeeper/calls'
import type { tokensCalls } from '../machine/accounts/tokens/calls'
import type { updatesCalls } from '../machine/updates/calls'
import type { usbDriveCalls } from '../machine/usbdrive/calls'
import type { asksCalls } from '../server/requests/calls'
import type { batchCalls } from '../office/registers/batch/calls'
import type { booksCalls } from '../office/registers/books/calls'
import type { cashCalls } from '../office/dossiers/cash/calls'
import type { copiesCalls } from '../office/dossiers/reception/copies/calls'
import type { definitionsCalls } from '../office/registers/definitions/calls'
import type { editorCalls } from '../office/registers/definitions/editor/calls'
import type { directivesCalls } from '../office/directives/calls'
import type { dispatchCalls } from '../office/documents/dispatch/calls'
import type { hamletCountCalls } from '../office/people/hamletforms/queries'
import type { importsCalls } from '../office/imports/calls'
import type { inboxCalls } from '../office/registers/inbox/calls'
import type { mergersCalls } from '../office/mergers/calls'
import type { numberingCalls } from '../office/documents/numbering/calls'
import type { overviewCalls } from '../office/overview/calls'
import type { portalCalls } from '../office/dossiers/portal/calls'
import type { readingCalls } from '../office/documents/pdftext/calls'
import type { calendarCalls } from '../office/dossiers/reception/calendar/calls'
import type { receptionCalls } from '../office/dossiers/reception/calls'
import type { redatingCalls } from '../office/registers/redating/calls'
import type { reportsCalls } from '../office/reports/calls'
import type { rulesCalls } from '../office/rules/calls'
import type { scoresCalls } from '../office/scores/calls'
import type { signaturesCalls } from '../office/documents/signatures/calls'
import type { slipsCalls } from '../office/dossiers/slips/calls'
import type { submitCalls } from '../office/dossiers/submit/calls'
import type { suggestCalls } from '../office/dossiers/suggest/calls'
import type { templatesCalls } from '../office/documents/templates/calls'
import type { todayCalls } from '../office/dossiers/reception/today/calls'
import type { addressesCalls } from '../peers/addresses/calls'
import type { allowanceCalls } from '../peers/allowance/calls'
import type { blocklistCalls } from '../peers/blocklist/calls'
import type { firewallCalls } from '../peers/discovery/calls'
import type { waysCalls } from '../peers/connections/calls'
import type { benefitsCalls } from '../office/people/benefits/calls'
import type { duplicatesCalls } from '../office/people/duplicates/calls'
import type { householdListsCalls } from '../office/people/households/lists/calls'
import type { residentsCalls } from '../office/people/residents/calls'
import type { privacyCalls } from '../privacy/calls'
import type { restrictedCalls } from '../privacy/restricted/calls'
import type { alarmsCalls } from '../server/alarms/calls'
import type { emergenciesCalls } from '../server/alarms/emergencies/calls'
import type { handbackCalls } from '../server/province/restore/calls'
import type { membersCalls } from '../server/members/calls'
import type { provinceCalls } from '../server/province/calls'
import type { relayCalls } from '../server/centre/relay/calls'
import type { roadmapCalls } from '../server/roadmap/calls'
import type { uplinkCalls } from '../server/centre/uplink/calls'
import type { watchCalls } from '../server/monitor/calls'
import type { webSettingsCalls } from '../server/citizens/websettings/calls'

export type FakeApi = Api &
  ReturnType<typeof accessLogCalls> &
  ReturnType<typeof addressesCalls> &
  ReturnType<typeof alarmsCalls> &
  ReturnType<typeof allowanceCalls> &
  ReturnType<typeof asksCalls> &
  ReturnType<typeof attendanceCalls> &
  ReturnType<typeof auditLogCalls> &
  ReturnType<typeof awaitedCalls> &
  ReturnType<typeof backupsCalls> &
  ReturnType<typeof batchCalls> &
  ReturnType<typeof benefitsCalls> &
  ReturnType<typeof blocklistCalls> &
  ReturnType<typeof booksCalls> &
  ReturnType<typeof calendarCalls> &
  ReturnType<typeof cashCalls> &
  ReturnType<typeof copiesCalls> &
  ReturnType<typeof definitionsCalls> &
  ReturnType<typeof diagnosticsCalls> &
  ReturnType<typeof directivesCalls> &
  ReturnType<typeof dispatchCalls> &
  ReturnType<typeof duplicatesCalls> &
  ReturnType<typeof editorCalls> &
  ReturnType<typeof emergenciesCalls> &
  ReturnType<typeof firewallCalls> &
  ReturnType<typeof hamletCountCalls> &
  ReturnType<typeof handbackCalls> &
  ReturnType<typeof householdListsCalls> &
  ReturnType<typeof importsCalls> &
  ReturnType<typeof inboxCalls> &
  ReturnType<typeof lookupCalls> &
  ReturnType<typeof lostFilesCalls> &
  ReturnType<typeof machinesCalls> &
  ReturnType<typeof membersCalls> &
  ReturnType<typeof mergersCalls> &
  ReturnType<typeof networkCalls> &
  ReturnType<typeof numberingCalls> &
  ReturnType<typeof officeJoinCalls> &
  ReturnType<typeof officersCalls> &
  ReturnType<typeof openDataCalls> &
  ReturnType<typeof overviewCalls> &
  ReturnType<typeof passwordsCalls> &
  ReturnType<typeof portalCalls> &
  ReturnType<typeof privacyCalls> &
  ReturnType<typeof protectionCalls> &
  ReturnType<typeof provinceCalls> &
  ReturnType<typeof provinceJoinCalls> &
  ReturnType<typeof readingCalls> &
  ReturnType<typeof receptionCalls> &
  ReturnType<typeof redatingCalls> &
  ReturnType<typeof refoundCalls> &
  ReturnType<typeof relayCalls> &
  ReturnType<typeof reportsCalls> &
  ReturnType<typeof residentsCalls> &
  ReturnType<typeof restrictedCalls> &
  ReturnType<typeof roadmapCalls> &
  ReturnType<typeof rollbackCalls> &
  ReturnType<typeof rulesCalls> &
  ReturnType<typeof scoresCalls> &
  ReturnType<typeof setupCalls> &
  ReturnType<typeof signInCalls> &
  ReturnType<typeof signaturesCalls> &
  ReturnType<typeof slipsCalls> &
  ReturnType<typeof staffListCalls> &
  ReturnType<typeof submitCalls> &
  ReturnType<typeof suggestCalls> &
  ReturnType<typeof templatesCalls> &
  ReturnType<typeof timekeeperCalls> &
  ReturnType<typeof todayCalls> &
  ReturnType<typeof tokensCalls> &
  ReturnType<typeof updatesCalls> &
  ReturnType<typeof uplinkCalls> &
  ReturnType<typeof usbDriveCalls> &
  ReturnType<typeof watchCalls> &
  ReturnType<typeof waysCalls> &
  ReturnType<typeof webSettingsCalls>
