# Terms and reminders, in working hours. For each number the most specific row that has it
# counts (register and kind, register, all), and of those the newest on the day of receipt.
# Any row of the office beats the defaults, of which the later ones count.

code_lists:
  SoCoHan: {label: {vi: Sổ có thời hạn, en: Registers with terms}, fill: registers}

collections:
  - id: terms
    label: {vi: Thời hạn và nhắc việc, en: Terms and reminders}
    place: settings
    title: CanCu
    same: [{fields: [TuNgay, So, LinhVuc]}]
    columns: [TuNgay, So, LinhVuc, GioNhan, GioXong, GioKhan, SapDenHan, BaoTruong, BaoChuTich]
    sort: {field: TuNgay, desc: true}
    source: Số giờ làm việc theo đặc tả công bố của một phần mềm điều hành cấp xã (2026); chưa có văn bản gốc
    confidence: S
    defaults:
      - {SapDenHan: 24, BaoTruong: 24, BaoChuTich: 48}
      - {So: documents, GioNhan: 8, GioXong: 40}
      - {So: tasks, GioNhan: 8, GioXong: 40, SapDenHan: 72}
      - {So: petitions, GioNhan: 8, GioXong: 56, GioKhan: 8} # no source has a term for urgent ones; 8 is our proposal
      - {So: petitions, LinhVuc: security, GioNhan: 2, GioXong: 16, SapDenHan: 4, BaoTruong: 8, BaoChuTich: 16}
      - {So: petitions, LinhVuc: electricity, GioNhan: 2, GioXong: 24, SapDenHan: 6, BaoTruong: 12, BaoChuTich: 24}
      - {So: petitions, LinhVuc: food, GioNhan: 2, GioXong: 24, SapDenHan: 6, BaoTruong: 12, BaoChuTich: 24}
      - {So: petitions, LinhVuc: waste, GioNhan: 4, GioXong: 24, SapDenHan: 8, BaoTruong: 16, BaoChuTich: 32}
      - {So: petitions, LinhVuc: water, GioNhan: 4, GioXong: 48, SapDenHan: 8, BaoTruong: 16, BaoChuTich: 32}
      - {So: petitions, LinhVuc: order, GioNhan: 6, GioXong: 40, SapDenHan: 12}
      - {So: petitions, LinhVuc: building, GioNhan: 4, GioXong: 72, SapDenHan: 12, BaoTruong: 12, BaoChuTich: 24}
      - {So: petitions, LinhVuc: pollution, GioNhan: 8, GioXong: 72}
      - {So: petitions, LinhVuc: health, GioNhan: 8, GioXong: 72}
      - {So: petitions, LinhVuc: other, GioNhan: 8, GioXong: 72}
      - {So: petitions, LinhVuc: conduct, GioNhan: 8, GioXong: 120}
      - {So: petitions, LinhVuc: roads, GioNhan: 8, GioXong: 168}
    fields:
      - {id: 1, name: TuNgay, label: {vi: Áp dụng từ ngày, en: From}, type: date, required: true, filter: true, sortable: true,
         hint: {vi: Cho việc nhận từ ngày này, en: For what is received from this day on}}
      - {id: 2, name: So, label: {vi: Sổ, en: Register}, type: code, list: SoCoHan, filter: true, sortable: true,
         hint: {vi: "Để trống: mọi sổ", en: "Empty: all registers"}}
      - {id: 3, name: LinhVuc, label: {vi: "Lĩnh vực, loại", en: Kind}, type: code, list: LinhVucPhanAnh, filter: true, sortable: true,
         hint: {vi: "Lĩnh vực phản ánh, loại đơn, loại văn bản (như Kiến nghị của Mặt trận) hoặc độ khẩn; để trống: tất cả", en: "A category of petitions, a kind of letter or document (such as Recommendation of the Fatherland Front) or an urgency; empty: all"}}
      - {id: 4, name: GioNhan, label: {vi: Nhận trong, en: Accept within}, type: integer, form: hours}
      - {id: 5, name: GioXong, label: {vi: Xong trong, en: Finish within}, type: integer, form: hours}
      - {id: 10, name: GioKhan, label: {vi: Việc khẩn xong trong, en: Finish urgent work within}, type: integer, form: hours,
         hint: {vi: "Chỉ cho phản ánh khẩn; mức mặc định chưa có văn bản gốc", en: "Only for urgent petitions; the default is not a legal term"}}
      - {id: 6, name: SapDenHan, label: {vi: Nhắc khi còn, en: Remind with}, type: integer, form: hours}
      - {id: 7, name: BaoTruong, label: {vi: Báo trưởng bộ phận khi quá hạn, en: Tell the head when overdue by}, type: integer, form: hours}
      - {id: 8, name: BaoChuTich, label: {vi: Báo lãnh đạo khi quá hạn, en: Tell the leaders when overdue by}, type: integer, form: hours}
      - {id: 9, name: CanCu, label: {vi: Căn cứ, en: Basis}, type: text, max: 300, required: true,
         hint: {vi: "Số, ngày và cơ quan ban hành", en: "Its number, date and issuer"}}
    sections:
      - label: {vi: Áp dụng cho, en: Applies to}
        fields: [TuNgay, So, LinhVuc, CanCu]
      - label: {vi: Số giờ làm việc (ô trống giữ như cũ), en: Working hours (an empty one stays as it was)}
        fields: [GioNhan, GioXong, GioKhan, SapDenHan, BaoTruong, BaoChuTich]
