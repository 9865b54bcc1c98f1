// The calls that any test can answer by name. For a folder that isn't listed, write `fakeApi<typeof itsCalls>({ … })`.
import type { Api } from '../base/api/client'
import type { lookupCalls } from '../citizens/lookup/calls'
import type { openDataCalls } from '../citizens/opendata/calls'
import type { diagnosticsCalls } from '../diagnostics/calls'
import type { networkCalls } from '../feature/network/calls'
import type { officeJoinCalls } from '../joining/officejoin/calls'
import type { provinceJoinCalls } from '../joining/provincejoin/calls'
import type { refoundCalls } from '../joining/refound/calls'
import type { setupCalls } from '../joining/setup/calls'
import type { accessLogCalls } from '../machine/accesslog/calls'
import type { attendanceCalls } from '../machine/attendance/calls'
import type { auditLogCalls } from '../machine/auditlog/calls'
import type { backupsCalls } from '../machine/backups/calls'
import type { lostFilesCalls } from '../machine/lostfiles/calls'
import type { machinesCalls } from '../machine/machines/calls'
import type { officersCalls } from '../machine/officers/calls'
import type { passwordsCalls } from '../machine/passwords/calls'
import type { protectionCalls } from '../machine/protection/calls'
import type { rollbackCalls } from '../machine/rollback/calls'
import type { signInCalls } from '../machine/signin/calls'
import type { staffListCalls } from '../machine/stafflist/calls'
import type { timekeeperCalls } from '../machine/timekeeper/calls'
import type { tokensCalls } from '../machine/tokens/calls'
import type { updatesCalls } from '../machine/updates/calls'
import type { usbDriveCalls } from '../machine/usbdrive/calls'
import type { asksCalls } from '../office/asks/calls'
import type { batchCalls } from '../office/batch/calls'
import type { booksCalls } from '../office/books/calls'
import type { cashCalls } from '../office/cash/calls'
import type { copiesCalls } from '../office/reception/copies/calls'
import type { definitionsCalls } from '../office/definitions/calls'
import type { editorCalls } from '../office/definitions/editor/calls'
import type { directivesCalls } from '../office/directives/calls'
import type { dispatchCalls } from '../office/dispatch/calls'
import type { hamletCountCalls } from '../office/hamletforms/queries'
import type { importsCalls } from '../office/imports/calls'
import type { inboxCalls } from '../office/inbox/calls'
import type { mergersCalls } from '../office/mergers/calls'
import type { numberingCalls } from '../office/numbering/calls'
import type { overviewCalls } from '../office/overview/calls'
import type { portalCalls } from '../office/portal/calls'
import type { readingCalls } from '../office/reading/calls'
import type { calendarCalls } from '../office/reception/calendar/calls'
import type { receptionCalls } from '../office/reception/calls'
import type { redatingCalls } from '../office/redating/calls'
import type { reportsCalls } from '../office/reports/calls'
import type { rulesCalls } from '../office/rules/calls'
import type { scoresCalls } from '../office/scores/calls'
import type { signaturesCalls } from '../office/signatures/calls'
import type { slipsCalls } from '../office/slips/calls'
import type { submitCalls } from '../office/submit/calls'
import type { suggestCalls } from '../office/suggest/calls'
import type { templatesCalls } from '../office/templates/calls'
import type { todayCalls } from '../office/reception/today/calls'
import type { addressesCalls } from '../peers/addresses/calls'
import type { allowanceCalls } from '../peers/allowance/calls'
import type { blocklistCalls } from '../peers/blocklist/calls'
import type { firewallCalls } from '../peers/firewallports/calls'
import type { waysCalls } from '../peers/ways/calls'
import type { benefitsCalls } from '../people/benefits/calls'
import type { duplicatesCalls } from '../people/duplicates/calls'
import type { householdListsCalls } from '../people/households/lists/calls'
import type { residentsCalls } from '../people/residents/calls'
import type { privacyCalls } from '../personal/privacy/calls'
import type { restrictedCalls } from '../personal/restricted/calls'
import type { alarmsCalls } from '../server/alarms/calls'
import type { emergenciesCalls } from '../server/emergencies/calls'
import type { handbackCalls } from '../server/handback/calls'
import type { membersCalls } from '../server/members/calls'
import type { provinceCalls } from '../server/province/calls'
import type { relayCalls } from '../server/relay/calls'
import type { roadmapCalls } from '../server/roadmap/calls'
import type { uplinkCalls } from '../server/uplink/calls'
import type { watchCalls } from '../server/watch/calls'
import type { webSettingsCalls } from '../server/websettings/calls'

export type FakeApi = Api &
  ReturnType<typeof accessLogCalls> &
  ReturnType<typeof addressesCalls> &
  ReturnType<typeof alarmsCalls> &
  ReturnType<typeof allowanceCalls> &
  ReturnType<typeof asksCalls> &
  ReturnType<typeof attendanceCalls> &
  ReturnType<typeof auditLogCalls> &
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
