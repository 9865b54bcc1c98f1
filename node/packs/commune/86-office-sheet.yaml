# The office's one recovery sheet. A record has either a public key that the main machine has signed, or the request of
# one machine's slot for such a key. Package node/machine/keys/recoverysheet writes and reads them.

collections:
  - id: office_sheet
    label: {vi: Tờ khôi phục của văn phòng, en: The office's recovery sheet}
    place: settings
    kept_by: officesheet
    title: Khoa
    columns: [Khoa]
    sort: {field: Khoa}
    fields:
      - {id: 1, name: BanKy, label: {vi: Khóa công khai đã ký, en: Signed public key}, type: text, max: 200, policy: lww}
      - {id: 2, name: Khoa, label: {vi: Khóa công khai, en: Public key}, type: text, max: 64, sortable: true, policy: lww}
      - {id: 3, name: YeuCau, label: {vi: Mã yêu cầu, en: Request}, type: text, max: 200, policy: lww}
    sections:
      - label: {vi: Tờ khôi phục, en: Recovery sheet}
        fields: [BanKy, Khoa, YeuCau]
