// Writes the OpenAPI document to a file. The build runs this program, and installs only the file.
#include <exception>
#include <fstream>
#include <iostream>

#include <boost/json/serialize.hpp>

#include "node/api/openapi.h"

int main(int count, char** words) {
  if (count != 2) {
    std::cerr << "Usage: write-openapi FILE\n";
    return 2;
  }
  try {
    const std::string document = boost::json::serialize(failsim::node::openapi_document());
    std::ofstream file;
    file.exceptions(std::ios::failbit | std::ios::badbit);
    file.open(words[1]);
    file << document << '\n';
    file.close();
    return 0;
  } catch (const std::exception& error) {
    std::cerr << "Cannot write " << words[1] << ": " << error.what() << '\n';
    return 1;
  }
}
