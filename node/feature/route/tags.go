package route

// Tag is the heading under which the OpenAPI document lists an operation.
type Tag string

// The tags, which [Tags] describes.
const (
	TagRecords     Tag = "Records"
	TagFigures     Tag = "Figures"
	TagSessions    Tag = "Sessions"
	TagReception   Tag = "Reception"
	TagDocuments   Tag = "Documents"
	TagWork        Tag = "Work"
	TagReports     Tag = "Reports"
	TagPeople      Tag = "People"
	TagTransfers   Tag = "Import and export"
	TagSuggestions Tag = "Suggestions"
	TagRules       Tag = "Rules"
	TagPrivacy     Tag = "Privacy"
	TagOfficers    Tag = "Officers"
	TagMachine     Tag = "Machine"
	TagJoining     Tag = "Joining"
	TagFleet       Tag = "Fleet"
	TagPublic      Tag = "Public"
)

// Tags describes each tag, in the order of the OpenAPI document.
var Tags = []struct {
	Tag         Tag
	Description string
}{
	{TagRecords, "The records of every register, their files, history and changes. Most of these accept a token."},
	{TagFigures, "Figures about the work of an office, a province or the country. Several accept a token."},
	{TagSessions, "Signing in and out, passwords and the second factor."},
	{TagReception, "The one-stop desk: procedures, due dates, slips, fees and the national portal."},
	{TagDocuments, "Numbering, signing, reading and sending documents, and Word templates."},
	{TagWork, "What waits for an officer: her day, her drafts, the inbox, assignments and scores."},
	{TagReports, "Report requests, directives, and the province's questions."},
	{TagPeople, "Households, residents and benefits."},
	{TagTransfers, "Reading lists from files, and writing them to files."},
	{TagSuggestions, "What the models on this machine suggest."},
	{TagRules, "The registers, rules and lists that a province sends to its offices."},
	{TagPrivacy, "The access log, restricted records, and citizens' requests about their data."},
	{TagOfficers, "Officers, their rights and tokens, and the audit log."},
	{TagMachine, "This machine: its state, clock, protection, backups and updates."},
	{TagJoining, "Founding a node, adding machines, joining a server, and syncing by USB drive."},
	{TagFleet, "What the server of a province or of the centre knows and decides about its offices and members."},
	{TagPublic, "What citizens can see: open data, posters and the look-up of a dossier."},
}
