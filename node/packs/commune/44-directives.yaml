# Directives (chỉ đạo), written by package node/office/directives. One of the province is a record in
# each commune that it goes to, all with the same Ma. MucTieu and SoSanh are JSON.

collections:
  - id: directives
    label: {vi: Chỉ đạo của xã, en: The commune's directives}
    kept_by: directives
    title: NoiDung
    columns: [NgayGiao, NoiDung, ChuTri, Han]
    sort: {field: NgayGiao, desc: true}
    fields:
      - {id: 1, name: NoiDung, label: {vi: Nội dung, en: What to do}, type: multiline, max: 2000, required: true, search: true}
      - {id: 2, name: ChuTri, label: {vi: Người chịu trách nhiệm, en: Owner}, type: text, required: true}
      - {id: 3, name: NgayGiao, label: {vi: Ngày giao, en: Issued}, type: date, required: true, sortable: true}
      - {id: 4, name: Han, label: {vi: Hạn, en: Deadline}, type: datetime, required: true}
      - {id: 5, name: NguoiGiao, label: {vi: Người giao, en: Issued by}, type: text}
      - {id: 6, name: MucTieu, label: {vi: "Chỉ số, mốc và mục tiêu", en: "Figures, baselines and targets"}, type: multiline, required: true}
      - {id: 7, name: NgayNhan, label: {vi: Ngày nhận, en: Acknowledged}, type: datetime}
      - {id: 8, name: NguoiNhan, label: {vi: Người nhận, en: Acknowledged by}, type: text}
      - {id: 9, name: NgayRut, label: {vi: Ngày thu hồi, en: Withdrawn}, type: date}
      - {id: 10, name: Theo, label: {vi: Loại đơn vị, en: Kind of unit}, type: text}
      - {id: 11, name: DonVi, label: {vi: Đơn vị, en: Units}, type: list, max: 300}
    sections:
      - {label: {vi: Chỉ đạo, en: Directive}, fields: [NoiDung, ChuTri, NgayGiao, Han, NguoiGiao, MucTieu, NgayNhan, NguoiNhan, NgayRut, Theo, DonVi]}
  - id: province_directives
    label: {vi: Chỉ đạo của tỉnh, en: The province's directives}
    from: province
    kept_by: directives
    title: NoiDung
    columns: [NgayGiao, NoiDung, ChuTri, Han]
    sort: {field: NgayGiao, desc: true}
    fields:
      - {id: 1, name: NoiDung, label: {vi: Nội dung, en: What to do}, type: multiline, max: 2000, required: true, search: true}
      - {id: 2, name: ChuTri, label: {vi: Người chịu trách nhiệm, en: Owner}, type: text, required: true}
      - {id: 3, name: NgayGiao, label: {vi: Ngày giao, en: Issued}, type: date, required: true, sortable: true}
      - {id: 4, name: Han, label: {vi: Hạn, en: Deadline}, type: datetime, required: true}
      - {id: 5, name: NguoiGiao, label: {vi: Người giao, en: Issued by}, type: text}
      - {id: 6, name: MucTieu, label: {vi: "Chỉ số, mốc và mục tiêu", en: "Figures, baselines and targets"}, type: multiline, required: true}
      - {id: 7, name: NgayNhan, label: {vi: Ngày nhận, en: Acknowledged}, type: datetime, from: office}
      - {id: 8, name: NguoiNhan, label: {vi: Người nhận, en: Acknowledged by}, type: text, from: office}
      - {id: 9, name: NgayRut, label: {vi: Ngày thu hồi, en: Withdrawn}, type: date}
      - {id: 12, name: Ma, label: {vi: Mã, en: Code}, type: text, required: true}
      - {id: 13, name: SoSanh, label: {vi: Các xã không nhận chỉ đạo, en: Communes without it}, type: multiline, max: 8000}
      - {id: 14, name: TrungUong, label: {vi: Của trung ương, en: From the centre}, type: bool}
      - {id: 15, name: Nhac, label: {vi: Nhắc lúc, en: Reminded at}, type: datetime}
    sections:
      - {label: {vi: Chỉ đạo, en: Directive},
         fields: [NoiDung, ChuTri, NgayGiao, Han, NguoiGiao, MucTieu, NgayNhan, NguoiNhan, NgayRut, Ma, SoSanh,
                  TrungUong, Nhac]}
