#pragma once

#include <string>

namespace tekil::test {

// What an engine tells of a file with two lines and one record that cannot be read.
inline std::string lookedAt(const std::string& importState, const std::string& fileId)
{
    return R"({"profile":"tekil-bank","format":"csv","kind":"transactions","charset":"utf-8","separator":",",
      "read":5,"lines":2,"skipped":2,"rejected":1,"proof":"proved","completeness":"complete",
      "findings":[{"physicalLine":5,"what":"count TRY","declared":"2","computed":"2","holds":true},
                  {"physicalLine":5,"what":"gross TRY","declared":"1050.00","computed":"1050.00","holds":true}],
      "sums":{"TRY":{"lines":2,"gross":"1050.00","fee":"0.00","net":"1050.00"}},
      "rejects":[{"record":4,"physicalLine":4,"why":"amount: \"12,x\" is not a number","raw":"charge,BNK-9,,,12,x,TRY"}],
      "firstLines":[{"record":2,"physicalLine":2,"kind":"sale","type":"charge","references":{"provider":"BNK-7"},
          "gross":{"amount":"1000.00","currency":"TRY"},"eventUs":1772719629000000,"raw":"charge,BNK-7,,45982,1000.00,TRY"},
         {"record":3,"physicalLine":3,"kind":"sale","type":"charge","references":{"provider":"BNK-8"},
          "gross":{"amount":"50.00","currency":"TRY"},"eventUs":1772719630000000,"raw":"charge,BNK-8,,45983,50.00,TRY"}],
      "import":{"state":")"
           + importState + R"(","fileId":)" + fileId
           + R"(,"provider":"bank","inserted":2,"alreadyKnown":0,"matches":{"R3":1},"consequences":{"charged":1},"held":true},
      "wouldApply":{"charged":1,"unexpected_charge":1}})";
}

} // namespace tekil::test
