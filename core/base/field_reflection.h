// Provides the macro that lists a struct's fields for generic visitors. ORRERY_FIELDS(id, term) defines
// fields(visit), which calls visit("id", id) and visit("term", term). Digests, the inspector and response printing
// all use it. Write fields() by hand when a field is conditional.
//   note: field order is part of a world's digest, so add new fields last and visit them only when they are set.
#pragma once

// clang-format off
#define ORRERY_FIELDS(...) \
  template <class Visit> \
  void fields(Visit&& visit) const { \
    ORRERY_CHOOSE(__VA_ARGS__, \
      ORRERY_VISIT_64, ORRERY_VISIT_63, ORRERY_VISIT_62, ORRERY_VISIT_61, ORRERY_VISIT_60, ORRERY_VISIT_59, \
      ORRERY_VISIT_58, ORRERY_VISIT_57, ORRERY_VISIT_56, ORRERY_VISIT_55, ORRERY_VISIT_54, ORRERY_VISIT_53, \
      ORRERY_VISIT_52, ORRERY_VISIT_51, ORRERY_VISIT_50, ORRERY_VISIT_49, ORRERY_VISIT_48, ORRERY_VISIT_47, \
      ORRERY_VISIT_46, ORRERY_VISIT_45, ORRERY_VISIT_44, ORRERY_VISIT_43, ORRERY_VISIT_42, ORRERY_VISIT_41, \
      ORRERY_VISIT_40, ORRERY_VISIT_39, ORRERY_VISIT_38, ORRERY_VISIT_37, ORRERY_VISIT_36, ORRERY_VISIT_35, \
      ORRERY_VISIT_34, ORRERY_VISIT_33, ORRERY_VISIT_32, ORRERY_VISIT_31, ORRERY_VISIT_30, ORRERY_VISIT_29, \
      ORRERY_VISIT_28, ORRERY_VISIT_27, ORRERY_VISIT_26, ORRERY_VISIT_25, ORRERY_VISIT_24, ORRERY_VISIT_23, \
      ORRERY_VISIT_22, ORRERY_VISIT_21, ORRERY_VISIT_20, ORRERY_VISIT_19, ORRERY_VISIT_18, ORRERY_VISIT_17, \
      ORRERY_VISIT_16, ORRERY_VISIT_15, ORRERY_VISIT_14, ORRERY_VISIT_13, ORRERY_VISIT_12, ORRERY_VISIT_11, \
      ORRERY_VISIT_10, ORRERY_VISIT_9, ORRERY_VISIT_8, ORRERY_VISIT_7, ORRERY_VISIT_6, ORRERY_VISIT_5, \
      ORRERY_VISIT_4, ORRERY_VISIT_3, ORRERY_VISIT_2, ORRERY_VISIT_1)(__VA_ARGS__) \
  } \
  static_assert(true)

// The preprocessor knows no loops, and pretended ones are slow to compile: a macro for each length of a list.
#define ORRERY_CHOOSE( \
    f1, f2, f3, f4, f5, f6, f7, f8, f9, f10, f11, f12, f13, f14, f15, f16, f17, f18, f19, f20, f21, f22, f23, \
    f24, f25, f26, f27, f28, f29, f30, f31, f32, f33, f34, f35, f36, f37, f38, f39, f40, f41, f42, f43, f44, \
    f45, f46, f47, f48, f49, f50, f51, f52, f53, f54, f55, f56, f57, f58, f59, f60, f61, f62, f63, f64, chosen, \
    ...) chosen
#define ORRERY_VISIT_1(field) visit(#field, field);
#define ORRERY_VISIT_2(field, ...) visit(#field, field); ORRERY_VISIT_1(__VA_ARGS__)
#define ORRERY_VISIT_3(field, ...) visit(#field, field); ORRERY_VISIT_2(__VA_ARGS__)
#define ORRERY_VISIT_4(field, ...) visit(#field, field); ORRERY_VISIT_3(__VA_ARGS__)
#define ORRERY_VISIT_5(field, ...) visit(#field, field); ORRERY_VISIT_4(__VA_ARGS__)
#define ORRERY_VISIT_6(field, ...) visit(#field, field); ORRERY_VISIT_5(__VA_ARGS__)
#define ORRERY_VISIT_7(field, ...) visit(#field, field); ORRERY_VISIT_6(__VA_ARGS__)
#define ORRERY_VISIT_8(field, ...) visit(#field, field); ORRERY_VISIT_7(__VA_ARGS__)
#define ORRERY_VISIT_9(field, ...) visit(#field, field); ORRERY_VISIT_8(__VA_ARGS__)
#define ORRERY_VISIT_10(field, ...) visit(#field, field); ORRERY_VISIT_9(__VA_ARGS__)
#define ORRERY_VISIT_11(field, ...) visit(#field, field); ORRERY_VISIT_10(__VA_ARGS__)
#define ORRERY_VISIT_12(field, ...) visit(#field, field); ORRERY_VISIT_11(__VA_ARGS__)
#define ORRERY_VISIT_13(field, ...) visit(#field, field); ORRERY_VISIT_12(__VA_ARGS__)
#define ORRERY_VISIT_14(field, ...) visit(#field, field); ORRERY_VISIT_13(__VA_ARGS__)
#define ORRERY_VISIT_15(field, ...) visit(#field, field); ORRERY_VISIT_14(__VA_ARGS__)
#define ORRERY_VISIT_16(field, ...) visit(#field, field); ORRERY_VISIT_15(__VA_ARGS__)
#define ORRERY_VISIT_17(field, ...) visit(#field, field); ORRERY_VISIT_16(__VA_ARGS__)
#define ORRERY_VISIT_18(field, ...) visit(#field, field); ORRERY_VISIT_17(__VA_ARGS__)
#define ORRERY_VISIT_19(field, ...) visit(#field, field); ORRERY_VISIT_18(__VA_ARGS__)
#define ORRERY_VISIT_20(field, ...) visit(#field, field); ORRERY_VISIT_19(__VA_ARGS__)
#define ORRERY_VISIT_21(field, ...) visit(#field, field); ORRERY_VISIT_20(__VA_ARGS__)
#define ORRERY_VISIT_22(field, ...) visit(#field, field); ORRERY_VISIT_21(__VA_ARGS__)
#define ORRERY_VISIT_23(field, ...) visit(#field, field); ORRERY_VISIT_22(__VA_ARGS__)
#define ORRERY_VISIT_24(field, ...) visit(#field, field); ORRERY_VISIT_23(__VA_ARGS__)
#define ORRERY_VISIT_25(field, ...) visit(#field, field); ORRERY_VISIT_24(__VA_ARGS__)
#define ORRERY_VISIT_26(field, ...) visit(#field, field); ORRERY_VISIT_25(__VA_ARGS__)
#define ORRERY_VISIT_27(field, ...) visit(#field, field); ORRERY_VISIT_26(__VA_ARGS__)
#define ORRERY_VISIT_28(field, ...) visit(#field, field); ORRERY_VISIT_27(__VA_ARGS__)
#define ORRERY_VISIT_29(field, ...) visit(#field, field); ORRERY_VISIT_28(__VA_ARGS__)
#define ORRERY_VISIT_30(field, ...) visit(#field, field); ORRERY_VISIT_29(__VA_ARGS__)
#define ORRERY_VISIT_31(field, ...) visit(#field, field); ORRERY_VISIT_30(__VA_ARGS__)
#define ORRERY_VISIT_32(field, ...) visit(#field, field); ORRERY_VISIT_31(__VA_ARGS__)
#define ORRERY_VISIT_33(field, ...) visit(#field, field); ORRERY_VISIT_32(__VA_ARGS__)
#define ORRERY_VISIT_34(field, ...) visit(#field, field); ORRERY_VISIT_33(__VA_ARGS__)
#define ORRERY_VISIT_35(field, ...) visit(#field, field); ORRERY_VISIT_34(__VA_ARGS__)
#define ORRERY_VISIT_36(field, ...) visit(#field, field); ORRERY_VISIT_35(__VA_ARGS__)
#define ORRERY_VISIT_37(field, ...) visit(#field, field); ORRERY_VISIT_36(__VA_ARGS__)
#define ORRERY_VISIT_38(field, ...) visit(#field, field); ORRERY_VISIT_37(__VA_ARGS__)
#define ORRERY_VISIT_39(field, ...) visit(#field, field); ORRERY_VISIT_38(__VA_ARGS__)
#define ORRERY_VISIT_40(field, ...) visit(#field, field); ORRERY_VISIT_39(__VA_ARGS__)
#define ORRERY_VISIT_41(field, ...) visit(#field, field); ORRERY_VISIT_40(__VA_ARGS__)
#define ORRERY_VISIT_42(field, ...) visit(#field, field); ORRERY_VISIT_41(__VA_ARGS__)
#define ORRERY_VISIT_43(field, ...) visit(#field, field); ORRERY_VISIT_42(__VA_ARGS__)
#define ORRERY_VISIT_44(field, ...) visit(#field, field); ORRERY_VISIT_43(__VA_ARGS__)
#define ORRERY_VISIT_45(field, ...) visit(#field, field); ORRERY_VISIT_44(__VA_ARGS__)
#define ORRERY_VISIT_46(field, ...) visit(#field, field); ORRERY_VISIT_45(__VA_ARGS__)
#define ORRERY_VISIT_47(field, ...) visit(#field, field); ORRERY_VISIT_46(__VA_ARGS__)
#define ORRERY_VISIT_48(field, ...) visit(#field, field); ORRERY_VISIT_47(__VA_ARGS__)
#define ORRERY_VISIT_49(field, ...) visit(#field, field); ORRERY_VISIT_48(__VA_ARGS__)
#define ORRERY_VISIT_50(field, ...) visit(#field, field); ORRERY_VISIT_49(__VA_ARGS__)
#define ORRERY_VISIT_51(field, ...) visit(#field, field); ORRERY_VISIT_50(__VA_ARGS__)
#define ORRERY_VISIT_52(field, ...) visit(#field, field); ORRERY_VISIT_51(__VA_ARGS__)
#define ORRERY_VISIT_53(field, ...) visit(#field, field); ORRERY_VISIT_52(__VA_ARGS__)
#define ORRERY_VISIT_54(field, ...) visit(#field, field); ORRERY_VISIT_53(__VA_ARGS__)
#define ORRERY_VISIT_55(field, ...) visit(#field, field); ORRERY_VISIT_54(__VA_ARGS__)
#define ORRERY_VISIT_56(field, ...) visit(#field, field); ORRERY_VISIT_55(__VA_ARGS__)
#define ORRERY_VISIT_57(field, ...) visit(#field, field); ORRERY_VISIT_56(__VA_ARGS__)
#define ORRERY_VISIT_58(field, ...) visit(#field, field); ORRERY_VISIT_57(__VA_ARGS__)
#define ORRERY_VISIT_59(field, ...) visit(#field, field); ORRERY_VISIT_58(__VA_ARGS__)
#define ORRERY_VISIT_60(field, ...) visit(#field, field); ORRERY_VISIT_59(__VA_ARGS__)
#define ORRERY_VISIT_61(field, ...) visit(#field, field); ORRERY_VISIT_60(__VA_ARGS__)
#define ORRERY_VISIT_62(field, ...) visit(#field, field); ORRERY_VISIT_61(__VA_ARGS__)
#define ORRERY_VISIT_63(field, ...) visit(#field, field); ORRERY_VISIT_62(__VA_ARGS__)
#define ORRERY_VISIT_64(field, ...) visit(#field, field); ORRERY_VISIT_63(__VA_ARGS__)
// clang-format on
