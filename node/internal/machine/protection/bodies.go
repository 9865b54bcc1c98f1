package protection

// RecoverySheet is a sheet that a person has printed and typed back. The node keeps only a public key for it.
type RecoverySheet struct {
	Code  string `json:"code" maxLength:"200" doc:"As /recovery/new-code has drawn it."`
	Typed string `json:"typed" maxLength:"200" doc:"As a person has typed it from the paper."`
}
