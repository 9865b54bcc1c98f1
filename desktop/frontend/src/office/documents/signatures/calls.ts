// The signatures of a record's PDF files, and the certificates that confirm their signers.
import { at, type Schemas, type Transport } from '../../../base/api/calls'

export type SignatureCheck = Schemas['PDFCheck']
export type Signature = Schemas['PDFSignature']
export type Certificate = Schemas['TrustedCertificate']

export const signaturesCalls = ({ client, run }: Transport) => ({
  signatures: (c: string, id: string, hash: string) =>
    run(client.GET('/api/v0/collections/{c}/records/{id}/files/{hash}/signatures', at({ c, id, hash }))),
  certificates: () => run(client.GET('/api/v0/certificates')),
  addCertificates: (body: Schemas['CertificateUpload']) => run(client.POST('/api/v0/certificates', { body })),
  removeCertificate: (fingerprint: string) =>
    run(client.DELETE('/api/v0/certificates/{fingerprint}', at({ fingerprint }))),
})
