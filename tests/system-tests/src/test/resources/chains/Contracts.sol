// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

import "DemoToken.sol";

// Says no without failing, and refuses one recipient.
contract OddToken is DemoToken {
    function transfer(address to, uint256 value) public override returns (bool) {
        require(to != address(0xb10c));
        return value <= balanceOf[msg.sender] && super.transfer(to, value);
    }
}

// Delivers less than its log says.
contract TaxToken is DemoToken {
    function transfer(address to, uint256 value) public override returns (bool) {
        super.transfer(to, value);
        balanceOf[to] -= value / 10;
        return true;
    }
}

// Pays from a contract, as a multi-signature wallet or another exchange does.
contract Payer {
    function thrice(DemoToken token, address one, address other, uint256 value) external {
        token.transfer(one, value);
        token.transfer(other, value);
        token.transfer(one, value);
    }

    function forward(address to) external payable {
        (bool done,) = to.call{value: msg.value}("");
        require(done);
    }

    function regret(address to) external payable {
        this.forward{value: msg.value}(to);
        revert();
    }

    function pretend(address to) external payable {
        try this.regret{value: msg.value}(to) {} catch {}
    }
}
