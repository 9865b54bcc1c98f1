package payload

// Founding is a request to create a new office on this machine.
type Founding struct {
	Commune string          `json:"commune" maxLength:"16" doc:"Its code in the national list, or with /party or /front."`
	Machine string          `json:"machine,omitempty" maxLength:"64" doc:"What people call this machine; never a person's name. Left out: a name for the first one."`
	Officer FoundingOfficer `json:"officer" doc:"The first officer, who has every role."`

	Sheet  *RecoverySheet `json:"sheet,omitempty" doc:"With it, the office is a protected one."`
	Shared bool           `json:"shared,omitempty" doc:"The sheet serves all machines, which also share passwords."`

	Letter  string `json:"letter,omitempty" maxLength:"400" doc:"The province's invitation, by which it then joins."`
	Backups string `json:"backups,omitempty" maxLength:"4096" doc:"A place for daily backups. It needs a sheet."`

	Post string `json:"post,omitempty" maxLength:"200" doc:"The officer's. Unless it is a leader's, she isn't one."`
}

// RecoverySheet is a sheet that a person has printed and typed back. The node keeps only a public key for it.
type RecoverySheet struct {
	Code  string `json:"code" maxLength:"200" doc:"As /recovery/new-code has drawn it."`
	Typed string `json:"typed" maxLength:"200" doc:"As a person has typed it from the paper."`
}

// FoundingOfficer is the person who founds an office.
type FoundingOfficer struct {
	Name     string `json:"name" minLength:"1" maxLength:"64"`
	Password string `json:"password" minLength:"1"`
}

// ProvinceFounding is a request to create a province's server on this machine.
type ProvinceFounding struct {
	Province   string          `json:"province" maxLength:"16" doc:"Its national code, or that with /party or /front."`
	Officer    FoundingOfficer `json:"officer" doc:"The first administrator."`
	Passphrase string          `json:"passphrase,omitempty" maxLength:"256" doc:"Seals the province's key. Without it, the server gets the secrets of /setup/safe-document and an admission key."`

	Sheet *RecoverySheet `json:"sheet,omitempty" doc:"With it, the server is a protected one."`
}

// SafeDocument is the one document that a server's keeper prints for the safe.
type SafeDocument struct {
	HTML string `json:"html" doc:"A whole document of A4, with the recovery code, the province's key and its passphrase."`
	Code string `json:"code" doc:"The recovery code on it."`
}
